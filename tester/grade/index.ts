/** The entry of `grade/`: grading a class or one submission, and reading a graded folder. */
export { stage } from "./candidate/candidates";
export { folderName, folderWithin } from "./candidate/folder-name";
export { collectSubmission, hashOf, shortHash, type Submission, type SubmittedFile } from "./candidate/submission";
export { dialectNamed } from "./class/dialects";
export { gradeClass, type GradeOptions } from "./class/grade-class";
export { gradeOne } from "./class/grade-one";
export { mergeFolders, type MergeOptions } from "./class/merge-folders";
export { planFrom, replicaFrom, tellOfUnusedCredit } from "./class/plan-options";
export { writeWhole, type ResultTarget } from "./class/result-files";
export { exportsOf, exportsOfSource, MAPPED } from "./course-code";
export { runControl } from "./execute/control";
export { graderKit, type GraderKit } from "./execute/grader-kit";
export { GradeJournal } from "./execute/journal";
export { findInstalled } from "./execute/language-versions";
export { LocalExecutor } from "./execute/local";
export { queueAddress } from "./execute/queue/redis";
export { work } from "./execute/queue/worker";
export { classListOf, type ClassList } from "./folder/class-list";
export { gradesFileIn, hasGrades } from "./folder/grades-file";
export type { Forgettable } from "./folder/saved-options";
export { submissionsIn } from "./intake/handed-in";
export { noListener, noteOlderDefaults, tellList, type Listener } from "./listener";
export {
  argumentsOf,
  CHOICES,
  choicesIn,
  countFrom,
  formatFrom,
  HIDDEN_TESTS_HELP,
  namesWith,
  OptionError,
  optionOf,
  OPTIONS,
  within,
  withValues,
  type ChoiceName,
  type Choices,
  type ChoiceTexts,
  type Rules,
} from "./options";
export type { GradingPlan, LabPlan } from "./plan";
export type { Provenance } from "./provenance";
export {
  hasTotal,
  isLabGraded,
  testsOf,
  whyOpen,
  type Grade,
  type GradesFile,
  type TestGrade,
  type Unit,
} from "./result";
export { handleOf } from "./roster/match/spellings";
export { rosterFrom } from "./roster/roster-options";
export { Roster } from "./roster/roster";
export { lateRuleFrom, pinDeadline, withSettings, type Defaults } from "./rules";
export { newSalt, saltFrom } from "./salt";
export { courseSettings, isWeighted, objectionToSettings, objectionToShape, type Settings } from "./settings";
export { sheetOf, totalInWords } from "./sheet";
export { studentKey, type Student } from "./student";
export { machineZoneName, zoneNamed } from "./time/zone";
