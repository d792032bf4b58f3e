// A daemon that knows the console serves its address in place of this file (cluster/cli/console_link.h).
export const consoleAddress = '';
