-- ordered
e = LOAD 'staff.txt' AS (name:chararray, dept:chararray, age:int, pay:double);
g = FOREACH e GENERATE age;
a = ORDER g BY age;
DUMP a;
b = RANK g BY age DESC;
DUMP b;
c = RANK g BY age DESC DENSE;
DUMP c;
d = RANK g;
DUMP d;
