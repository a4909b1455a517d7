// npm run prisma -- migrate dev --name add-shelf: Prisma's CLI, on DATABASE_URL or else on a database that lasts as long as the command.
import { prisma } from './command.mjs'
import { withTemporaryDatabase } from './temporary-database.mjs'

const args = process.argv.slice(2)
const needsDatabase = args[0] === 'migrate' || args[0] === 'db'

if (process.env.DATABASE_URL !== undefined || !needsDatabase) process.exitCode = prisma(args).code
else process.exitCode = await withTemporaryDatabase((url) => prisma(args, { DATABASE_URL: url }).code)
