/** How each tool measures. `npm run tools -- NAME --help` prints this after the options. */

export const METHODS: Readonly<Record<string, string>> = {
  trust: `
Six series share the minutes. edits, fixes and walks end sooner if they have 20
programs, 30 pairs and 50,000 extra runs, which takes up to a few CPU hours.
\`make trust\` takes MINUTES and ONLY.

The exit code is 1 for a defect in the kit. Warnings don't count, nor do bugs
that are caught only in later parts.

A series resumes until its programs or its code change. For walks, that is only
the code that executes a run. A change to it gives walks and correct new seeds.`,

  compare: `
Runs the bank here and in the other checkout, and lists every program whose
verdict, first failing seed or violated law differs. It skips programs and
tests that only one checkout has, and programs whose code differs.`,

  oracle: `
The oracle is an independent specification of Raft's safety, for one group with
fixed voters. It reads only a trace. It and the laws must find the same
violation at the same event.

In addition, an abstract model of Raft generates schedules, which the reference
follows. After each step, the two must agree on which servers are leaders, and
on how many entries are committed. Terms and logs aren't compared.`,

  weights: `
Half of a lab part's points are divided equally, and the other half by credits.
Each of the part's mutants is one credit, split equally among the tests that
catch it at the quick tier. A suite checks that a test's points are within 2 of
the computed value.

That suite skips Labs 1 and 4 to 6, whose points are chosen by judgment. It
also lists a few tests that have no credit, and the tests that gave them their
points.`,

  goals: `
Runs the tests as a grade with a salt does. Each correct program must reach
98 % of the goals that apply to it. With --follow-ups --branches, a branch that
no run takes is dead code, or a gap in the tests.`,

  margins: `
Runs the tests as a grade with a salt does. Under each of three salts, 99 % of
the buggy programs must lose points in their own lab part.`,

  stories: `
Plays each story alone, and prints its cost and what only it catches. Give it
bugs that nothing was tuned on, such as the folders of \`mutate --write\`.`,

  errors: `
Runs a protocol's buggy programs through all their tests on one seed. It skips
those of Labs 1, 4 and 5. It lists every internal error, and every test that
ends early (docs/extending/a-test.md).`,

  mutate: `
The bank's mistakes were chosen, so they are a biased sample for measuring the
diagnosis. This tool makes small mechanical changes instead, and scores the
failure that a student would see. The score can't tell whether an explanation
is true, so read those that --list prints.

A mutant gets only some of the runs that reach its line, so the tool misses the
rarest failures. To confirm that a mutant survives, add
--effort 100 --seeds grade --follow-ups.

\`raftlab mutants --diagnose-folder DIR\` diagnoses the programs in the
subfolders of DIR. A line such as "student-7 2a 2b" in DIR/labs.txt limits a
program's lab parts. solutions-private/tools/mutate/diagnosis-json.ts defines
the output of --diagnose --json.`,

  frames: `
A frame is right if it shows a changed line, or a line next to one that is
missing. A first run takes about 30 minutes of CPU time. The tool keeps the
failed runs, so use --fresh after a change to the tests or the probes.`,
};
