import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { differences, providePrismaClient } from './client.mjs'

let folder

beforeEach(() => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'phat-prisma-client-'))
})

afterEach(() => rmSync(folder, { recursive: true }))

const at = (file) => path.join(folder, file)

function put(file, text = '') {
  mkdirSync(path.dirname(at(file)), { recursive: true })
  writeFileSync(at(file), text)
}

const installPrisma = (version) => put('node_modules/prisma/package.json', JSON.stringify({ version }))

function putSchema(model) {
  const generator = 'generator client {\n provider = "prisma-client"\n output = "./client"\n}'
  put('prisma/schema.prisma', `${generator}\ndatasource db {\n provider = "postgresql"\n}\nmodel ${model} {\n id String @id\n}\n`)
}

test('two processes generate the client concurrently, and it stays untouched until the schema changes', async () => {
  installPrisma('1.0.0')
  putSchema('Shelf')
  const script = `import { providePrismaClient } from '${new URL('client.mjs', import.meta.url)}'
    providePrismaClient(process.cwd())`
  const provide = () => promisify(execFile)(process.execPath, ['--input-type=module', '-e', script], { cwd: folder })
  await Promise.all([provide(), provide()])
  expect(readdirSync(at('prisma/client/models'))).toEqual(['Shelf.ts'])
  expect(readdirSync(at('prisma')).sort()).toEqual(['client', 'schema.prisma'])

  const modifiedMs = () => ['prisma', 'prisma/client', 'prisma/client/client.ts'].map((file) => statSync(at(file)).mtimeMs)
  const before = modifiedMs()
  expect(providePrismaClient(folder)).toBe(false)
  expect(modifiedMs()).toEqual(before)

  putSchema('Drawer')
  expect(providePrismaClient(folder)).toBe(true)
  expect(readdirSync(at('prisma/client/models'))).toEqual(['Drawer.ts'])

  installPrisma('1.0.1')
  expect(providePrismaClient(folder)).toBe(true)
})

test('an invalid schema is reported, and leaves the previous client in place', () => {
  installPrisma('1.0.0')
  put('prisma/schema.prisma', 'model {')
  put('prisma/client/client.ts', 'previous')
  expect(() => providePrismaClient(folder)).toThrow('prisma generate failed')
  expect(readFileSync(at('prisma/client/client.ts'), 'utf8')).toBe('previous')
  expect(readdirSync(at('prisma')).sort()).toEqual(['client', 'schema.prisma'])
})

test('a clone without node_modules is left as it is', () => {
  putSchema('Shelf')
  expect(providePrismaClient(folder)).toBe(false)
  expect(readdirSync(at('prisma'))).toEqual(['schema.prisma'])
})

test('a file that differs, is missing or is left over is named', () => {
  put('fresh/same.ts', 'a')
  put('kept/same.ts', 'a')
  put('fresh/deep/changed.ts', 'b')
  put('kept/deep/changed.ts', 'c')
  put('fresh/added.ts')
  put('kept/left.ts')
  expect(differences(path.join(folder, 'fresh'), path.join(folder, 'kept'))).toEqual([
    'added.ts',
    path.join('deep', 'changed.ts'),
    'left.ts',
  ])
})
