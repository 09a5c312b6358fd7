package rewrite

// This file rewrites the Raft under a service, so that the tester sees each ApplyMsg. Raft's applyCh is swapped for a
// channel of the kit's relay (realm/relay.go), which reports each message and then forwards it to the service.

import (
	"fmt"
	"go/ast"
	"go/types"
	"slices"

	"adapter/syntax"
)

// watchApplyChannel lets the tester observe applyCh (realm/relay.go). A service passes it to Make, or to another exported function
// that returns a Raft.
func (p *program) watchApplyChannel() {
	for file, decl := range all[*ast.FuncDecl](p) {
		function, is := p.Defs[decl.Name].(*types.Func)
		if !is || !file.pkg.IsRaft || decl.Recv != nil || decl.Body == nil || !function.Exported() {
			continue
		}
		if channel := applyChannel(function); channel != "" && channel != "_" {
			file.prepend(decl.Body, "raftlabWatch(&"+channel+")")
		}
	}
}

// awaitApplies rewrites each statement or select case that sends an ApplyMsg, so that the sender waits until the
// service's real channel has accepted the message, as it would without the relay.
func (p *program) awaitApplies() {
	for file, node := range all[ast.Node](p) {
		if clause, is := node.(*ast.CommClause); is {
			if send, is := clause.Comm.(*ast.SendStmt); is && p.sendsApplyMsg(send) {
				file.insert(clause.Colon+1, "raftlabSelected();")
			}
		}
		for _, statement := range statementsOf(node) {
			if send, is := statement.(*ast.SendStmt); is && p.sendsApplyMsg(send) {
				at := syntax.At(send.Arrow)
				file.insertLast(send.Pos(), "{raftlabTo,raftlabMessage:=")
				file.replaceRange(send.Arrow, send.Arrow+2, ",")
				file.insertLast(send.End(), fmt.Sprintf(
					";/*line :%d:%d*/raftlabN:=raftlabSending(raftlabTo);raftlabTo<-raftlabMessage;raftlabSent(raftlabN)}", at.Line, at.Column))
			}
		}
	}
}

func (p *program) sendsApplyMsg(send *ast.SendStmt) bool {
	channel, is := p.underlying(send.Chan).(*types.Chan)
	return is && channel.Dir() != types.RecvOnly && isNamed(channel.Elem(), "ApplyMsg") && !isPointer(channel.Elem()) &&
		types.Identical(channel.Elem(), p.TypeOf(send.Value))
}

// applyChannel returns the name of a constructor's parameter for applyCh, or "".
func applyChannel(function *types.Func) string {
	parameters, results := function.Signature().Params(), slices.Collect(function.Signature().Results().Variables())
	if function.Name() == "Make" && parameters.Len() >= 4 {
		return parameters.At(3).Name()
	}
	if !slices.ContainsFunc(results, func(each *types.Var) bool { return isNamed(each.Type(), "Raft") }) {
		return ""
	}
	for parameter := range parameters.Variables() {
		if channel, is := parameter.Type().Underlying().(*types.Chan); is && isNamed(channel.Elem(), "ApplyMsg") {
			return parameter.Name()
		}
	}
	return ""
}

func isNamed(typ types.Type, name string) bool {
	found := typeName(typ)
	return found != nil && found.Name() == name
}
