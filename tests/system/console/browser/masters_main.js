// The tests that make their cluster grow to three masters, which cannot be undone.
'use strict';
const { runAll } = require('./harness.js');
require('./masters_test.js');
if (require('node:fs').existsSync(`${process.env.TUSK}_console`)) require('./console_masters_test.js');
runAll();
