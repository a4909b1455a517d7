import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { openApi } from '@/app/_server/routing/openapi'
import { bricks } from '@/bricks'
import type { Brick } from '@/bricks/kit'
import { readMigrations } from '@/engine/adapters/prisma/schema/migrate'
import { COMMANDS, main } from '@/engine/cli/main'
import { type BrickDescription, catalogueOf, describeBrick, findBrick } from '@/engine/core'
import { missedInReply, refusedInRequest, type Schema } from './api-fields.fixture'
import { expectReleasedBundleIds } from './bundle-ids.fixture'
import { readReleased, releases } from './releases.fixture'

interface Operation {
  parameters: { name: string; in: string; required: boolean; schema: Schema }[]
  requestBody?: { content: Record<string, { schema: Schema }> }
  responses: Record<string, { content: Record<string, { schema: Schema }> }>
}
interface Api {
  paths: Record<string, Record<string, Operation>>
  components: { schemas: Record<string, Schema> }
}

const catalogue = catalogueOf(bricks)
const plain = <T>(value: unknown): T => JSON.parse(JSON.stringify(value))

const descriptions = new Map<Brick, BrickDescription>()

/** Most bricks are in several releases, and each is described once. */
function descriptionOf(brick: Brick): BrickDescription {
  const description = descriptions.get(brick) ?? plain<BrickDescription>(describeBrick(brick))
  descriptions.set(brick, description)
  return description
}

const currentApi = plain<Api>(openApi())

/** Whether the command line refuses a call. Most flags are in several releases, and each is tried once. */
const isRefused = new Map<string, boolean>()

// The commands load on demand. They are imported here, so that compiling them is no part of the first release’s test.
await Promise.all(Object.values(COMMANDS).map(({ load }) => load()))

afterEach(() => vi.restoreAllMocks())

// bundle-ids.slow.test.ts checks the earlier releases.
test.each(releases.slice(-1))('the graphs of release $commit keep their bundle ids', ({ folder }) => expectReleasedBundleIds(folder))

describe.each(releases)('who built on release $commit', ({ folder }) => {
  test('finds the migrations that its database applied, unchanged even in their comments', async () => {
    const migrations = await readMigrations(path.resolve(import.meta.dirname, '../../prisma/migrations'))
    const checksums = migrations.map(({ name, sql }) => [name, createHash('sha256').update(sql).digest('hex')])
    expect(Object.fromEntries(checksums)).toMatchObject(readReleased<Record<string, string>>(folder, 'migrations.json'))
  })

  test('calls the API as before: operations, parameters, bodies, fields of replies', () => {
    const old = readReleased<Api>(folder, 'openapi.json')
    const broken = Object.entries(old.paths).flatMap(([address, methods]) =>
      Object.entries(methods).flatMap(([method, operation]) => {
        const same = currentApi.paths[address]?.[method]
        return (same ? differences(operation, same) : ['is gone']).map((what) => `${method.toUpperCase()} ${address}: ${what}`)
      }),
    )
    const shared = Object.entries(old.components.schemas).flatMap(([name, schema]) =>
      refusedInRequest(schema, currentApi.components.schemas[name] ?? { type: 'none' }, name),
    )
    expect([...broken, ...shared]).toEqual([])
  })

  test('calls every command with every flag', async () => {
    const help = readFileSync(path.join(folder, 'cli-help.txt'), 'utf8')
    // Commands such as `phat admin NAME --reset` do run here, so they must not find the developer's own installation.
    vi.stubEnv('PHAT_DIR', path.join(folder, 'no-such-folder'))
    vi.stubEnv('DATABASE_URL', undefined)
    const said = vi.spyOn(console, 'error').mockReturnValue()
    vi.spyOn(console, 'log').mockReturnValue()
    const refused: string[] = []
    for (const section of help.split(/^### phat /m)) {
      const [, command, text = ''] = /^([\w-]+) --help\n(.*)$/s.exec(section) ?? []
      if (command === undefined) continue
      expect(await main([command, '--help']), command).toBe(0)
      // The lines before the first empty one show how it is called; a flag with a value is followed by it.
      const [synopsis = ''] = text.split('\n\n')
      for (const [, flag = '', value] of synopsis.matchAll(/(?<=[[ ])(--?[a-z][a-z-]*)(?: ([\w'{][^\]\s]*))?/g)) {
        // No file has this name, so that nothing is done beyond reading the flags.
        const args = [command, 'no/such/file', ...(value === undefined ? [flag] : [flag, '1'])]
        if (!isRefused.has(args.join())) {
          said.mockClear()
          await main(args)
          isRefused.set(args.join(), /Unknown option|does not take an argument|argument missing/.test(said.mock.calls.join()))
        }
        if (isRefused.get(args.join())) refused.push(`phat ${command} ${flag}`)
      }
    }
    expect(refused).toEqual([])
  })

  test('finds every brick with its ports, settings and defaults', () => {
    const files = ['bricks.json', 'bricks-earlier.json'].filter((file) => existsSync(path.join(folder, file)))
    const broken = files
      .flatMap((file) => readReleased<BrickDescription[]>(folder, file))
      .flatMap((old) => {
        const brick = findBrick(catalogue, old.id, old.version)
        const changes = brick ? changesOf(old, descriptionOf(brick)) : ['is gone; keep it under “earlier” of the newest']
        return changes.map((what) => `${old.id}@${old.version} ${what}`)
      })
    expect(broken).toEqual([])
  })
})

function differences(old: Operation, now: Operation): string[] {
  const parameters = old.parameters.flatMap((parameter) => {
    const same = now.parameters.find((one) => one.name === parameter.name && one.in === parameter.in)
    return same
      ? refusedInRequest(parameter.schema, same.schema, parameter.name).map((what) => `${parameter.name}${what}`)
      : [`${parameter.name} is not taken any more`]
  })
  const wanted = now.parameters.filter(({ name, required }) => required && !old.parameters.some((one) => one.name === name && one.required))
  const bodies = Object.entries(old.requestBody?.content ?? {}).flatMap(([type, { schema }]) =>
    refusedInRequest(schema, now.requestBody?.content[type]?.schema ?? { type: 'none' }),
  )
  const replies = Object.entries(old.responses).flatMap(([status, { content }]) =>
    Object.entries(content).flatMap(([type, { schema }]) => {
      const same = now.responses[status]?.content[type]?.schema
      return same ? missedInReply(schema, same) : [`does not answer ${status} with ${type} any more`]
    }),
  )
  return [...parameters, ...wanted.map(({ name }) => `${name} must be given`), ...bodies, ...replies]
}

function changesOf(old: BrickDescription, now: BrickDescription): string[] {
  const inputs = Object.entries(old.inputs).flatMap(([port, { accepts, optional }]) => {
    const same = now.inputs[port]
    if (!same) return [`has no input ${port}`]
    const refused = accepts.filter((type) => !same.accepts.includes(type))
    return [
      ...(refused.length > 0 ? [`takes no ${refused.join(', ')} at ${port}`] : []),
      ...(optional && !same.optional ? [`needs its input ${port}`] : []),
    ]
  })
  const outputs = Object.entries(old.outputs).flatMap(([port, type]) =>
    now.outputs[port] === type ? [] : [`gives ${now.outputs[port]} at ${port}, not ${type}`],
  )
  const defaults = defaultsOf(now.config)
  const changed = [...defaultsOf(old.config)].flatMap(([name, value]) =>
    defaults.get(name) === value ? [] : [`has another default for ${name}`],
  )
  return [...inputs, ...outputs, ...refusedInRequest(old.config, now.config, 'a setting'), ...changed]
}

const defaultsOf = ({ properties = {} }: Schema): Map<string, string> =>
  new Map(Object.entries(properties).flatMap(([name, schema]) => ('default' in schema ? [[name, JSON.stringify(schema.default)]] : [])))
