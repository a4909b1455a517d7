import path from 'node:path'
import { providePrismaClient } from './client.mjs'

/** Vitest's global setup for every project: unit tests also import modules that import the Prisma client. */
export default function setup() {
  providePrismaClient(path.resolve(import.meta.dirname, '../..'))
}
