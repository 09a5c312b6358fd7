throw new Error("ESCAPED");
