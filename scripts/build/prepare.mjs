// npm's `prepare` script. npm runs it after each install in a clone, before npx first runs `phat` there, and before it packs a git URL.
// Only the last case needs the full build, and only there does npm_package_resolved hold a URL; `npx` sets it to the string "null".
import path from 'node:path'
import { providePrismaClient } from '../prisma/client.mjs'

providePrismaClient(path.resolve(import.meta.dirname, '../..'))
const from = process.env.npm_package_resolved
if (from !== undefined && from !== 'null') await import('./build.mjs')
