// The tests of the console's actions and browsers, on a secured cluster of one node.
'use strict';
const { runAll } = require('./harness.js');
require('./operations_actions_test.js');
require('./operations_browsers_test.js');
require('./operations_views_test.js');
require('./operations_masters_test.js');
runAll();
