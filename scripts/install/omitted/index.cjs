// The `overrides` of package.json install this empty package in place of dependencies of dependencies that nothing here uses.
// It must load without an error under any subpath, because Prisma's CLI requires Studio's modules at startup, whatever the command.
module.exports = {}
