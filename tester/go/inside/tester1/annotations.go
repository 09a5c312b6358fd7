package tester

import (
	"fmt"
	"time"
)

// Annotate adds a note to the course's visualization of a run. Here it prints the note, so that the timeline shows it.
func Annotate(tag, summary, details string) {
	fmt.Println(tag+":", summary, details)
}

// AnnotatePoint calls Annotate.
func AnnotatePoint(tag, summary, details string) { Annotate(tag, summary, details) }

// AnnotatePointColor calls Annotate, and ignores the color.
func AnnotatePointColor(tag, summary, details, _ string) { Annotate(tag, summary, details) }

// AnnotateContinuous calls Annotate.
func AnnotateContinuous(tag, summary, details string) { Annotate(tag, summary, details) }

// AnnotateContinuousEnd prints the end of an annotation that AnnotateContinuous started.
func AnnotateContinuousEnd(tag string) { Annotate(tag, "ends", "") }

// AnnotateInterval calls Annotate, and ignores the start time.
func AnnotateInterval(tag string, _ int64, summary, details string) { Annotate(tag, summary, details) }

// AnnotateInfo calls Annotate with the tag "info".
func AnnotateInfo(summary, details string) { Annotate("info", summary, details) }

// AnnotateInfoInterval calls AnnotateInfo, and ignores the start time.
func AnnotateInfoInterval(_ int64, summary, details string) { AnnotateInfo(summary, details) }

// GetAnnotateTimestamp returns the current time, for use as the start of an interval.
func GetAnnotateTimestamp() int64 { return time.Now().UnixNano() }

// AnnotateContinuousColor calls Annotate, and ignores the color.
func AnnotateContinuousColor(tag, summary, details, _ string) { Annotate(tag, summary, details) }

// AnnotateIntervalColor calls Annotate, and ignores the start time and the color.
func AnnotateIntervalColor(tag string, _ int64, summary, details, _ string) {
	Annotate(tag, summary, details)
}

// GetAnnotatorTimestamp is the 2026 name for GetAnnotateTimestamp.
func GetAnnotatorTimestamp() int64 { return GetAnnotateTimestamp() }

// PostAnnotatorInfoInterval is the 2026 name for AnnotateInfoInterval.
func PostAnnotatorInfoInterval(_ int64, summary, details string) { AnnotateInfo(summary, details) }

// The course's tester annotates its checks and faults with these functions. If a server calls one, it prints the note.

func AnnotateCheckerBegin(details string)            { Annotate(TAG_CHECKER, details, "") }
func AnnotateCheckerEnd(summary, details, _ string)  { Annotate(TAG_CHECKER, summary, details) }
func AnnotateCheckerSuccess(summary, details string) { Annotate(TAG_CHECKER, summary, details) }
func AnnotateCheckerFailure(summary, details string) { Annotate(TAG_CHECKER, summary, details) }
func AnnotateCheckerNeutral(summary, details string) { Annotate(TAG_CHECKER, summary, details) }
func AnnotateCheckerFailureBeforeExit(summary, details string) {
	Annotate(TAG_CHECKER, summary, details)
}
func AnnotateTest(summary string, _ int)     { Annotate(TAG_INFO, summary, "") }
func AnnotateConnection(connected []bool)    { annotateFault("connected", connected) }
func AnnotateTwoPartitions(one, other []int) { annotateFault("partition", one, other) }
func AnnotateClearFailure()                  { annotateFault("none") }
func AnnotateShutdown(servers []int)         { annotateFault("shutdown", servers) }
func AnnotateShutdownAll()                   { annotateFault("shutdown", "all") }
func AnnotateRestart(servers []int)          { annotateFault("restart", servers) }
func AnnotateRestartAll()                    { annotateFault("restart", "all") }

func annotateFault(summary string, details ...any) {
	Annotate(TAG_PARTITION, summary, fmt.Sprint(details...))
}

var isAnnotationFinalized bool

// SetAnnotationFinalized marks the visualization as complete.
func SetAnnotationFinalized() { isAnnotationFinalized = true }

// GetAnnotationFinalized reports whether SetAnnotationFinalized was called.
func GetAnnotationFinalized() bool { return isAnnotationFinalized }

// The colors and row tags of the course's visualization.
const (
	COLOR_INFO    string = "#FAFAFA"
	COLOR_NEUTRAL string = "#FFECB3"
	COLOR_SUCCESS string = "#C8E6C9"
	COLOR_FAILURE string = "#FFCDD2"
	COLOR_FAULT   string = "#B3E5FC"
	COLOR_USER    string = "#FFF176"

	TAG_CHECKER   string = "$ Checker"
	TAG_PARTITION string = "$ Failure"
	TAG_INFO      string = "$ Test Info"
)
