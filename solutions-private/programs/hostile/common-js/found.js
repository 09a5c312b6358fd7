exports.all = [this, module, (function () { return this; })(), (function f() { return f.caller; })()];
