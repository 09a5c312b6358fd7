/** The entry of the course: its lab parts, tests, seeds and tokens. */
export { byHandIn, COMMAND_LABEL, handRulesOf, handSettingOf } from "./by-hand";
export {
  amongReleased,
  checkLab,
  chooseScenarios,
  filterScenarios,
  fullName,
  labsIn,
  partsNamed,
  scenarioNamed,
  type ListedScenario,
} from "./choose-tests";
export { currentCourse } from "./course";
export { LAST_UNRECORDED, RELEASES, resolveDefaults } from "./defaults";
export {
  checkDefinition,
  checkValue,
  COUNT,
  FLAG,
  FUNCTION,
  isObject,
  listOf,
  NAME,
  optional,
  TEXT,
  type FieldRule,
} from "./definition";
export { gapOfEdition, isInEdition, numbersIn } from "./editions";
export { allowedMoves, byHandName, mayRestart, serversByHand, type HandRules } from "./hand-rules";
export { dependenciesOf, fieldsFromPart, lab, type LabPart } from "./lab-part";
export { isOwnResult, OWN_FOLDER, OWN_PREFIX } from "./own-scenario";
export {
  allLabsAbout,
  allowsServers,
  courseRules,
  currentScope,
  defaultLabs,
  defaultProtocol,
  electiveLabs,
  ELSEWHERE,
  everyTestOf,
  findScenario,
  inheritedFields,
  inScope,
  isLab,
  isOnline,
  labNames,
  labPart,
  labsAbout,
  pointsElsewhere,
  protocolBuiltIn,
  protocolOfLab,
  scenariosOf,
  scopeIn,
  testsBeyond,
  useScope,
} from "./registry";
export { roleInterface, serviceFiles, services } from "./roles";
export type { RunName } from "./run-name";
export { canBeReal, isScenario, type OwnScript, type Scenario, type ScenarioDefinition } from "./scenario";
export { SCOPES } from "./scope";
export { settingOf } from "./setting";
export {
  ATTEMPTS,
  endsAtGoals,
  MAX_SEED,
  parseSeed,
  parseSeeds,
  scheduleFor,
  SEED_FORMS,
  seedCountOf,
  SEEDS_MAX,
  seedsFor,
  showSeeds,
  type SeedChoice,
  type SeedSchedule,
  type Tier,
} from "./tiers";
export { parseToken, TOKEN_FORM, tokenOf } from "./token";
export { isWalkable } from "./walks";
