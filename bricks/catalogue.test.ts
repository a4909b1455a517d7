import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { z } from 'zod'
import { catalogueOf, compile, dryCommittee, dryRun, expandGraph, type Graph, parseGraphText } from '../engine/core'
import { createDemoHttp } from '../engine/simulator/market'
import { bricks } from '.'
import { createExampleChain } from './example-chain.fixture'
import { isPure } from './fuzz-brick.fixture'
import { type Brick, defaultConfig, UNSET } from './kit'

const folder = import.meta.dirname
const templates = path.join(folder, '../public/templates')
const catalogue = catalogueOf(bricks)
const clock = { nowMs: () => 1_795_357_920_214 }
const all: readonly Brick[] = bricks

function readGraph(file: string): Graph {
  const parsed = parseGraphText(readFileSync(file, 'utf8'))
  if (!parsed.ok) throw new Error(`${file}: ${parsed.diagnostics[0]?.message}`)
  return parsed.graph
}

const chain = createExampleChain(clock)
afterAll(() => chain.stop())

async function runDry(graph: Graph) {
  const demo = createDemoHttp({ clock })
  const readsChain = (compile(graph, catalogue).compiled?.permissions.chainsRead ?? []).length > 0
  const http = readsChain ? await chain.over(demo) : demo
  return dryRun({
    graph,
    catalogue,
    members: dryCommittee('catalogue', 4),
    rosterSize: 1000,
    seed: 'catalogue',
    httpOf: () => http,
    clock,
    tick: () => 0,
  })
}

const problems = (graph: Graph) => compile(graph, catalogue, { deploying: true }).diagnostics

describe.each(all.map((brick) => [brick.id, brick] as const))('%s', (id, brick) => {
  const example = path.join(folder, id, 'example.json')

  it('is called like its folder, and has an example and a help page', () => {
    expect(existsSync(path.join(folder, id, 'index.ts'))).toBe(true)
    expect(existsSync(example)).toBe(true)
    expect(readFileSync(path.join(folder, id, 'README.md'), 'utf8')).toMatch(new RegExp(`^# ${brick.title}\\n`))
  })
  it('starts with settings that pass its own checks', () => {
    const config = defaultConfig(brick)
    expect(config).toBeDefined()
    // The address to watch, the consumers, their source code, the call to send and a Safe’s payments have no default.
    const isAsked = ({ code }: { code: string }) =>
      (code === 'address_missing' && brick.trigger?.watch !== undefined) ||
      code === 'no_consumers' ||
      code === 'no_sources' ||
      (['setting_missing', 'allowance_missing'].includes(code) && brick.settle?.account !== undefined) ||
      code === 'source_missing' ||
      (code === 'entry_not_chosen' && (brick.kind === 'settle' || brick.kind === 'trigger'))
    expect((brick.check?.({ config, inputs: {} }) ?? []).filter((issue) => !isAsked(issue))).toEqual([])
  })
  it('gives every setting a title and a widget, so that a form can be made of it', () => {
    const schema = z.toJSONSchema(brick.config, { io: 'input' })
    for (const field of Object.values(schema.properties ?? {}))
      expect(field).toMatchObject({ title: expect.any(String), widget: expect.any(String) })
  })
  it('shows a setting conditionally only for values that the other setting can have', () => {
    const settings: Record<string, z.ZodType | undefined> = brick.config.shape
    const typed: Record<string, unknown> = { true: true, false: false, [UNSET]: undefined }
    for (const [name, rules] of Object.entries(brick.settingConditions ?? {})) {
      expect(settings).toHaveProperty(name)
      for (const [other, values] of [rules].flat().flatMap((rule) => Object.entries(rule)))
        expect(values.filter((value) => !settings[other]?.safeParse(value in typed ? typed[value] : value).success)).toEqual([])
    }
  })
  it('says what it does, and its rows refer to its own settings', () => {
    const config = defaultConfig(brick)
    const settings = (brick.editor?.rows?.(config) ?? []).flatMap(({ unlessDefault }) => unlessDefault ?? [])
    expect(Object.keys(z.toJSONSchema(brick.config, { io: 'input', unrepresentable: 'any' }).properties ?? {})).toEqual(
      expect.arrayContaining(settings),
    )
    expect(brick.summaryPhrase?.(config)).toMatch(/^[a-z].*[^.]$/)
  })
  it('has an example that uses it, compiles without a warning and settles', async () => {
    const graph = readGraph(example)
    expect(graph.nodes.map((node) => node.brick)).toContain(id)
    expect(problems(graph)).toEqual([])
    expect(await runDry(graph)).toMatchObject({ ok: true, report: { slots: [{ payload: expect.stringMatching(/^0x/) }] } })
  })
})

it.each(all.filter(isPure).map((brick) => [brick.id, brick] as const))(
  '%s names every setting and every code of its own on its help page',
  (id, brick) => {
    const help = readFileSync(path.join(folder, id, 'README.md'), 'utf8')
    const schema = z.toJSONSchema(brick.config, { io: 'input' })
    const titles = Object.values(schema.properties ?? {}).map((field) => (typeof field === 'object' ? field.title : undefined))
    expect([...titles, ...Object.keys(brick.codes ?? {})].filter((name) => name === undefined || !help.includes(name))).toEqual([])
  },
)

describe('templates', () => {
  const files = readdirSync(templates).filter((file) => file.endsWith('.json'))
  it('has at least a live feed, a demo feed and a conditional write', () => {
    expect(files).toEqual(expect.arrayContaining(['eth-usd-feed.json', 'eth-usd-demo.json', 'conditional-write.json']))
  })
  it.each(files)('%s uses the newest version of every brick', (file) => {
    const { nodes } = expandGraph(readGraph(path.join(templates, file))).graph
    expect(nodes.filter(({ brick, version }) => all.find(({ id }) => id === brick)?.version !== version)).toEqual([])
  })
  it.each(files)('%s compiles without a warning, except for an open destination, and says what it is for', (file) => {
    const graph = readGraph(path.join(templates, file))
    expect(problems(graph).filter(({ code }) => code !== 'demo_destination')).toEqual([])
    expect(graph.meta.summary.length).toBeGreaterThan(20)
    expect(graph.meta.tags.length).toBeGreaterThan(0)
  })
})
