import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import type { CustomBrick, TemplateSummary } from '@/app/_schemas'
import { applyParameters, type BrickDefinition, brickFile, expandGraph, type Graph, withParameters } from '@/engine/core'
import { bundleOf, feedGraph, pressRun, termsOf, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { minerOf } from '@/engine/runtime/testing/saved-chain.fixture'
import { database } from '../database'
import { member, requireToken, root, serveTeam, Visitor } from '../team/team.fixture'
import { definitionOf, graphOf, node, wire } from './custom-bricks.fixture'
import { readShippedBricks } from './shipped-bricks'

let team: Awaited<ReturnType<typeof serveTeam>>
let ada: Visitor
let ed: Visitor
let vic: Visitor

beforeAll(async () => {
  team = await serveTeam({ hasSamples: true })
  ;[ada, ed, vic] = [await member('Ada', 'editor'), await member('Ed', 'editor'), await member('Vic', 'viewer')]
}, 180_000)
beforeEach(requireToken)
afterAll(() => team.close())

const shipped = (await readShippedBricks()).flatMap(({ file }) => file.meta.definitions ?? [])
const saving = (name: string, changes?: Partial<BrickDefinition>) => ({ body: { file: brickFile(definitionOf(name, changes)) } })
const listed = async (id: string): Promise<CustomBrick | undefined> =>
  (await vic.does('listCustomBricks')).bricks.find((brick: CustomBrick) => brick.id === id)
const auditOf = async (search: string) => (await root.does('listAudit', { query: { search } })).entries

describe('the library', () => {
  test('lists a brick with a table', async () => {
    expect(await listed('custom:price-feeds')).toBeDefined()
  })

  test('keeps the newest version with its order of keys, and without pins or values', async () => {
    const { file } = saving('kept').body
    const pinned = { ...file, meta: { ...file.meta, pins: { kept: { body: 'private\0' } } } }
    const saved = await ada.does('saveCustomBrick', { body: { file: pinned } })
    expect(saved).toMatchObject({ id: 'custom:kept', version: 1, isShipped: false, updatedBy: 'Ada' })
    expect(JSON.stringify((await listed('custom:kept'))?.file)).toBe(JSON.stringify(saved.file))
    expect(JSON.stringify(saved.file)).toContain('{"zebra":"1","ant":"2"}')
    expect(saved.file).toEqual(file)

    const reordered = [node('fetch', 'http-fetch@3', { headers: { ant: '2', zebra: '1' }, url: 'https://example.com/' })]
    expect(await ed.does('saveCustomBrick', saving('kept', { nodes: reordered }))).toEqual(saved)
    await ed.does('saveCustomBrick', saving('kept', { version: 3 }))
    expect(await listed('custom:kept')).toMatchObject({ version: 3, updatedBy: 'Ed' })
    expect((await auditOf('custom:kept'))[0]).toMatchObject({ who: 'Ed', title: 'Save custom brick', detail: 'custom:kept, version 3' })
  })

  test('refuses an older version, and takes it once the brick was removed', async () => {
    await ada.does('saveCustomBrick', saving('older', { version: 2 }))
    const refusal = await (await ed.send('saveCustomBrick', saving('older'))).json()
    expect(refusal).toMatchObject({ status: 409, code: 'custom_brick_conflict', nextVersion: 3 })
    const params = { id: 'custom:older' }
    expect(await vic.tries('removeCustomBrick', { params })).toBe('role_missing')
    await ed.does('removeCustomBrick', { params })
    expect(await ed.tries('removeCustomBrick', { params })).toBe('custom_brick_unknown')
    expect(await ed.does('saveCustomBrick', saving('older'))).toMatchObject({ version: 1 })
  })

  test('lets exactly one of several concurrent saves win', async () => {
    const helps = ['a', 'b', 'c', 'd']
    const results = await Promise.all(helps.map((help) => ada.tries('saveCustomBrick', saving('raced', { help }))))
    expect(results.toSorted()).toEqual([...Array(3).fill('custom_brick_conflict'), 'ok'])
    expect((await listed('custom:raced'))?.file.meta.definitions?.[0]?.help).toBe(helps[results.indexOf('ok')])
  })

  test('never changes a shipped brick', async () => {
    const brick = await listed('custom:json-number')
    expect(await ada.does('saveCustomBrick', { body: { file: brick?.file } })).toEqual(brick)
    expect(await root.tries('saveCustomBrick', saving('json-number', { version: 3 }))).toBe('custom_brick_shipped')
    expect(await root.tries('removeCustomBrick', { params: { id: 'custom:json-number' } })).toBe('custom_brick_shipped')
  })

  const nested = (depth: number, copies: number) => {
    const inside = (level: number) => Array.from({ length: copies }, (_, at) => node(`n${at}`, `custom:level-${level + 1}`))
    const levels = Array.from({ length: depth }, (_, at) => definitionOf(`level-${at}`, at < depth - 1 ? { nodes: inside(at) } : {}))
    return graphOf([node('top', 'custom:level-0')], [], levels)
  }
  const fileOf = (changes: Partial<BrickDefinition>) => saving('bad', changes).body.file
  test.each<[string, Graph, string]>([
    ['a workflow', feedGraph('https://example.com'), 'not_a_brick_file'],
    ['a cycle', fileOf({ nodes: [node('self', 'custom:bad')] }), 'custom_brick_invalid'],
    ['deep nesting', nested(6, 1), 'custom_brick_invalid'],
    ['a huge expansion', nested(5, 100), 'custom_brick_invalid'],
    ['a wire to the outside', fileOf({ wires: [wire('fetch.body>outer.value')] }), 'custom_brick_invalid'],
    [
      'a definition given twice',
      graphOf([node('top', 'custom:bad')], [], [definitionOf('bad'), definitionOf('bad')]),
      'custom_brick_invalid',
    ],
    ['a huge version', fileOf({ version: 2 ** 40 }), 'custom_brick_invalid'],
    ['a large file', fileOf({ nodes: [node('big', 'script', { code: 'x'.repeat(200_000) })] }), 'too_large'],
    ['a NUL character', fileOf({ help: '\0' }), 'bad_request'],
  ])('refuses %s', async (_, file, code) => expect(await ada.tries('saveCustomBrick', { body: { file } })).toBe(code))

  test('lists around invalid rows, and when full takes only new versions', async () => {
    await ada.does('saveCustomBrick', saving('last'))
    const data = Array.from({ length: 200 - (await database().customBrick.count()) }, (_, at) => ({
      id: `custom:filler-${at}`,
      version: 1,
      name: 'Filler',
      text: at === 0 ? '{' : JSON.stringify(saving(`filler-${at}`).body.file),
      updatedMs: 1,
    }))
    await database().customBrick.createMany({ data })
    onTestFinished(async () => void (await database().customBrick.deleteMany({ where: { name: 'Filler' } })))
    expect(await listed('custom:filler-0')).toBeUndefined()
    expect(await ada.tries('saveCustomBrick', saving('extra'))).toBe('library_full')
    expect(await ada.tries('saveCustomBrick', saving('last', { version: 2 }))).toBe('ok')
  })
})

/** A feed whose trigger, source and settle brick are all inside custom bricks. */
function packedFeed(): Graph {
  const { nodes, wires } = feedGraph(team.source.origin)
  const source = definitionOf('source', {
    nodes: nodes.slice(0, 3),
    wires: wires.slice(0, 2),
    outputs: [{ name: 'value', label: 'Value', type: 'decimal', from: { node: 'select', port: 'value' } }],
  })
  const feed = node('out', 'custom:median-feed@2', { chain: 'eip155:31337' })
  const graph = graphOf([node('in', 'custom:source'), feed], ['in.value>out.value'], [source, ...shipped])
  const settings = [{ node: 'out', path: ['description'] }]
  return withParameters(graph, [{ name: 'title', label: 'Title', type: 'text', default: 'TEST / USD', settings }])
}

describe('the gallery', () => {
  const publish = async (visitor: Visitor, graph = packedFeed()): Promise<string> =>
    (await visitor.does('publishTemplate', { body: { graph } })).slug
  const entryOf = async (visitor: Visitor, slug: string): Promise<TemplateSummary | undefined> =>
    (await visitor.does('listTemplates')).templates.find((template: TemplateSummary) => template.slug === slug)

  test('serves a template of custom bricks with a form that gives the same bundle', async () => {
    const graph = packedFeed()
    const slug = await publish(ada, { ...graph, meta: { ...graph.meta, pins: { in: { value: 'private' } } } })
    const { graph: withoutForm, packedGraph, ...summary } = await vic.does('getTemplate', { params: { slug } })
    expect(await entryOf(vic, slug)).toEqual(summary)
    expect(summary).toMatchObject({ isPublished: true, publishedBy: 'Ada', canEdit: false, bricks: 6, cost: { writesPerRun: 1 } })
    expect(summary.brickIds).toContain('feed-write')
    expect(withoutForm.meta.parameters).toBeUndefined()
    expect(JSON.stringify([withoutForm, packedGraph])).not.toContain('private')
    const bundleIds = [withParameters(withoutForm, summary.parameters), packedGraph].map((one) => {
      const filled = applyParameters(one, { title: 'Other' })
      return filled.ok && bundleOf(filled.graph).id
    })
    expect(bundleIds).toEqual([expect.any(String), bundleIds[0]])
    expect(bundleIds[0]).not.toBe(bundleOf(graph).id)
    expect((await ed.does('createWorkflow', { body: { template: slug } })).graph).toEqual(packedGraph)
    expect(await vic.does('outlineTemplate', { params: { slug } })).toMatchObject({ problems: 0 })
  })

  test('lets only its publisher or an admin replace or remove a template', async () => {
    const leaver = await member('Lea', 'editor')
    const slug = await publish(leaver)
    const [replacing, removing] = [{ body: { slug, graph: { ...packedFeed(), name: 'Renamed' } } }, { params: { slug } }]
    expect([await ed.tries('publishTemplate', replacing), await ed.tries('unpublishTemplate', removing)]).toEqual(
      Array(2).fill('role_missing'),
    )
    await leaver.does('publishTemplate', replacing)
    expect(await entryOf(leaver, slug)).toMatchObject({ name: 'Renamed', canEdit: true })
    await root.does('removeMember', { params: { id: leaver.id } })
    expect(await ed.tries('unpublishTemplate', removing)).toBe('role_missing')
    await root.does('unpublishTemplate', removing)
    expect([await vic.tries('getTemplate', removing), await root.tries('publishTemplate', replacing)]).toEqual(
      Array(2).fill('template_unknown'),
    )
    expect((await auditOf(slug)).map(({ title }: { title: string }) => title)).toEqual([
      'Remove from templates',
      'Add to templates',
      'Add to templates',
    ])
  })

  test('refuses a shipped slug, a graph that cannot be deployed, and one whose form differs from it', async () => {
    const graph = packedFeed()
    expect(await root.tries('publishTemplate', { body: { graph, slug: 'eth-usd-feed' } })).toBe('template_shipped')
    expect(await root.tries('unpublishTemplate', { params: { slug: 'eth-usd-feed' } })).toBe('template_shipped')
    const unsettled = graphOf([node('start', 'manual')], [], [])
    const edited = { ...graph, nodes: graph.nodes.map((one) => ({ ...one, config: {} })) }
    for (const bad of [unsettled, edited]) expect(await ada.tries('publishTemplate', { body: { graph: bad } })).toBe('does_not_compile')
  })

  test('lists 200 templates without reading their graphs, and around an invalid row', async () => {
    const { summary } = await database().publishedTemplate.findUniqueOrThrow({ where: { slug: await publish(ada) } })
    const data = Array.from({ length: 200 - (await database().publishedTemplate.count()) }, (_, at) => ({
      slug: `filler-${at}`,
      text: '{',
      summary: at === 0 ? '{}' : summary,
      updatedMs: 1,
    }))
    await database().publishedTemplate.createMany({ data })
    onTestFinished(async () => void (await database().publishedTemplate.deleteMany({ where: { text: '{' } })))
    const { templates } = await vic.does('listTemplates')
    expect(templates.filter(({ isPublished }: TemplateSummary) => isPublished)).toHaveLength(199)
    expect(await vic.tries('getTemplate', { params: { slug: 'filler-1' } })).toBe('template_unknown')
    expect(await ada.tries('publishTemplate', { body: { graph: packedFeed() } })).toBe('library_full')
  })
})

describe('a workflow of custom bricks', () => {
  test('deploys, settles, and is ahead only when something else would run', async () => {
    const graph = packedFeed()
    const { id: workflowId } = await ada.does('createWorkflow', { body: { graph } })
    const signed = team.owner.deploy(termsOf(bundleOf(graph), 4), graph.name)
    const { id } = await ada.does('deploy', { body: { graph, signed, workflowId, revision: 1 } })
    const run = await pressRun(team, id)
    expect((await untilEnded(team.engine, run)).run.status).toBe('settled')
    const { titles } = await vic.does('getRunDrawing', { params: { id: run } })
    expect(titles).toMatchObject({ out: 'Median feed', 'out-feed': 'Feed write' })
    const deployment = await vic.does('getDeployment', { params: { id } })
    expect(deployment).toMatchObject({ graph, versions: [{ revision: 1 }] })
    // The custom brick names an earlier HTTP fetch, but the bundle was signed with today’s.
    expect(deployment.outdatedBricks).toEqual([])

    const { secret } = await ada.does('makeLink', { body: { subject: `deployment:${id}`, days: 1 } })
    const guest = new Visitor(secret)
    expect((await guest.does('getDeployment', { params: { id } })).graph).toEqual(graph)
    for (const name of ['listCustomBricks', 'listTemplates'] as const) expect(await guest.tries(name)).toBe('role_missing')

    const isAheadAfter = async (revision: number, next: unknown) => {
      await ada.does('saveWorkflow', { params: { id: workflowId }, body: { revision, graph: next } })
      return (await ada.does('getWorkflow', { params: { id: workflowId } })).deployments[0].ahead
    }
    expect(await isAheadAfter(1, expandGraph(graph).graph)).toBe(false)
    expect(await isAheadAfter(2, JSON.parse(JSON.stringify(graph).replace('/price', '/other')))).toBe(true)
  })

  test('is quoted like the same workflow unpacked', async () => {
    const graph = packedFeed()
    const terms = { targets: { 'out-feed': [{ chain: 'eip155:31337', contract: 'feed' }] }, committee: { n: 4, minConfidence: 5 } }
    const quoteOf = (one: Graph) => ada.does('quote', { body: { graph: one, ...terms } })
    const [packed, { bundleId, targets, warnings }] = [await quoteOf(graph), await quoteOf(expandGraph(graph).graph)]
    expect(packed).toMatchObject({ bundleId, targets, warnings })
    expect([bundleId, targets]).toMatchObject([bundleOf(graph).id, [{ node: 'out-feed' }]])
  })

  test('is created once for each member who sends an idempotency key', async () => {
    const body = { graph: packedFeed(), saveId: 'the-same-key' }
    const { id } = await ada.does('createWorkflow', { body })
    expect((await ed.does('createWorkflow', { body })).id).not.toBe(id)
    expect((await ada.does('createWorkflow', { body })).id).toBe(id)
  })

  test('ERC-20 balance reads the sample token', async () => {
    const { chains } = await vic.does('listChains')
    const token = chains[0].samples.find(({ name }: { name: string }) => name === 'Sample token').address
    const nodes = [node('start', 'manual'), node('read', 'custom:erc-20-balance@2', { token }), node('out', 'custom:median-feed@2')]
    const graph = graphOf(nodes, ['start.run>read.run', 'read.value>out.value'], shipped)
    await minerOf(team.anvil.url).mine({ blocks: 70, interval: 0 })
    const result = await ada.does('dryRun', { body: { graph } })
    expect(BigInt(`0x${result.report.slots[0].payload.slice(10, 74)}`)).toBe(1_250_000_000n)
  })

  test('a simulation calls the target that is stored in a definition', async () => {
    const { chains } = await vic.does('listChains')
    const contract = chains[0].samples.find(({ name }: { name: string }) => name === 'Sample token').address
    const { nodes, wires } = feedGraph(team.source.origin)
    const write = node('write', 'contract-write@3', { mode: 'function', signature: 'missing(uint256 value)', decimalsOf: { value: 8 } })
    const whole = definitionOf('whole', {
      nodes: [...nodes.slice(0, 4), write],
      wires,
      targets: { write: [{ chain: 'eip155:31337', contract }] },
    })
    const graph = graphOf([node('all', 'custom:whole')], [], [whole])
    const { report } = await ada.does('dryRun', { body: { graph } })
    const { slots } = await ada.does('simulate', { body: { graph, slots: report.slots } })
    expect(slots).toMatchObject([{ state: 'reverted', to: expect.stringMatching(new RegExp(contract, 'i')) }])
  })
})
