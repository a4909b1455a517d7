import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import * as z from 'zod'
import * as schemas from '../../app/_schemas'
import { renderClient } from './client.mjs'
import { schemaType } from './client-schema-type.mjs'

test('the generated client is up to date with the API’s schemas', () => {
  const file = readFileSync(path.resolve(import.meta.dirname, '../../engine/sdk/client/operations.gen.ts'), 'utf8')
  expect(file === renderClient({ z, schemas }), 'Run "npm run generate".').toBe(true)
})

test.each([
  [z.object({ a: z.int(), 'b-c': z.string().nullable().optional() }), '{ a: number; "b-c"?: string | null }'],
  [z.looseObject({ a: z.literal(true) }), '{ a: true; [key: string]: unknown }'],
  [z.array(z.enum(['x', 'y'])), 'Array<"x" | "y">'],
  [z.tuple([z.string()], z.number()), '[string, ...number[]]'],
  [z.record(z.string(), z.json()), '{ [key: string]: unknown }'],
  [z.partialRecord(z.enum(['x']), z.boolean()), '{ [key in "x"]?: boolean }'],
])('a schema becomes a TypeScript type (%#)', (schema, type) => {
  expect(schemaType(z.toJSONSchema(schema))).toBe(type)
})
