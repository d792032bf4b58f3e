u = LOAD 'staff.txt';
a = FOREACH (GROUP u ALL) GENERATE AVG(u.$2);
DUMP a;
