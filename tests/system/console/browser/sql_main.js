// The tests of the console's SQL views, on a secured cluster. Each test makes its own tables.
'use strict';
const { runAll } = require('./harness.js');
require('./sql_catalog_test.js');
require('./sql_editor_test.js');
require('./sql_tabs_test.js');
require('./sql_grid_test.js');
require('./sql_chart_test.js');
require('./sql_profile_test.js');
require('./sql_readers_test.js');
require('./sql_safety_test.js');
runAll();
