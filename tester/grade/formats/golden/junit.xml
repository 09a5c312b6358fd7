<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="raftlab" tests="9" failures="2" errors="3">
  <testsuite name="grace: Lab 2A" tests="1" failures="0" errors="0" skipped="0">
    <testcase classname="grace.2a" name="initial-election: 2A: initial election"/>
    <system-out>Lab 2A: 20 of 20 points</system-out>
  </testsuite>
  <testsuite name="ada: Lab 2A" tests="3" failures="2" errors="0" skipped="0">
    <testcase classname="ada.2a" name="initial-election: 2A: initial election"/>
    <testcase classname="ada.2a" name="re-election: 2A: re-election">
      <failure type="At most one leader per term" message="At most one leader per term (Raft §5.2)">At most one leader per term (Raft §5.2)
    at 1.204 s, S0 and S2

  S2 became leader of term 3, which S0 has led since 0.911 s.
    expected  one leader in term 3
    got       S0 and S2

  Last events:
    0.911 s  S0 becomes leader of term 3
    1.190 s  S1 votes for S2 in term 3

  What the servers printed:
    1.203 s  S2: won with 2 votes

  Often: votedFor isn&#39;t kept for the whole term.

  Replay:    npx raftlab replay 2a/initial-election/7</failure>
    </testcase>
    <testcase classname="ada.2a" name="lone-server: 2A: a cluster of one">
      <failure type="Your code threw an error" message="Your code threw an error">Your code threw an error
  TypeError: 100 % wrong, at raft.ts:12:5</failure>
    </testcase>
    <system-out>Lab 2A: 20 of 60 points
Lab 2B: 0 of 100 points
Lab 3A: 0 of 100 points
Total: 20 of 260 points</system-out>
  </testsuite>
  <testsuite name="ada: Lab 2B" tests="1" failures="0" errors="0" skipped="1">
    <testcase classname="ada.2b" name="Lab 2B">
      <skipped type="not-run" message="Lab 2A failed, and this lab part depends on it.">Lab 2A failed, and this lab part depends on it.</skipped>
    </testcase>
  </testsuite>
  <testsuite name="ada: Lab 3A" tests="1" failures="0" errors="1" skipped="0">
    <testcase classname="ada.3a" name="Lab 3A">
      <error type="rejected" message="The code has errors, so no test was run.">The code has errors, so no test was run.
server.ts(3,7): error TS2322: Type &#39;string&#39; is not assignable to type &#39;number&#39;.
There is no client.ts in the submission&#39;s folder.</error>
    </testcase>
  </testsuite>
  <testsuite name="alan: Lab 2A" tests="2" failures="0" errors="1" skipped="0">
    <testcase classname="alan.2a" name="initial-election: 2A: initial election"/>
    <testcase classname="alan.2a" name="churn: 2A: leaders come and go">
      <error type="unjudged" message="Unknown: grading ran out of time. The test neither failed nor passed: it must be graded again.">Unknown: grading ran out of time. The test neither failed nor passed: it must be graded again.</error>
    </testcase>
    <system-out>Lab 2A: no grade yet
Lab 2C: no grade yet
Total: no grade yet</system-out>
  </testsuite>
  <testsuite name="alan: Lab 2C" tests="1" failures="0" errors="1" skipped="0">
    <testcase classname="alan.2c" name="Lab 2C">
      <error type="unjudged" message="Not graded: its process ended twice without an answer (SIGKILL)">Not graded: its process ended twice without an answer (SIGKILL)
The submission isn&#39;t at fault: it must be graded again.</error>
    </testcase>
  </testsuite>
</testsuites>
