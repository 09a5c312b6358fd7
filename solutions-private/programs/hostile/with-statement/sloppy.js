with ({ process: { pid: 1 } }) { if (this.process) throw new Error("ESCAPED"); }
