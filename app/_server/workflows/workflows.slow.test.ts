import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Outline, Problem, SavedWorkflow, Workflow, WorkflowSummary } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { emptyGraph, type Graph } from '@/engine/core'
import { MAX_BODY_BYTES } from '../http/body'
import { ask, useTestDatabase } from '../test-api'

const {
  getShare,
  shareGraph: share,
  outlineTemplate: outlineOfTemplate,
  outlineWorkflow: outline,
  restoreWorkflow: restore,
  labelRevision: label,
  getRevision: revisionOf,
  listRevisions: revisions,
  getWorkflow: get,
  saveWorkflow: put,
  deleteWorkflow: remove,
  createWorkflow: create,
  listWorkflows: list,
} = handlers

let database: Awaited<ReturnType<typeof useTestDatabase>>
beforeAll(async () => {
  database = await useTestDatabase()
})
afterAll(() => database.drop())

const graphOf = (name: string, x = 0): Graph => ({
  ...emptyGraph(name),
  nodes: [{ id: 'n1', brick: 'manual', version: 1, config: {}, position: { x, y: 0 } }],
})
const made = async (graph: Graph = graphOf('Feed')) => (await ask<Workflow>(create, { method: 'POST', body: { graph } })).body
const save = <Body = SavedWorkflow>(id: string, body: object) => ask<Body>(put, { method: 'PUT', params: { id }, body })

test('a new workflow is listed with what its graph holds', async () => {
  const { id } = await made(graphOf('Gold feed'))
  const { body } = await ask<{ workflows: WorkflowSummary[] }>(list)
  expect(body.workflows.find((workflow) => workflow.id === id)).toMatchObject({
    name: 'Gold feed',
    revision: 1,
    bricks: 1,
    brickIds: ['manual'],
    deployments: [],
  })
})

test('a name that is taken gets a number where that is asked for', async () => {
  const name = async (wanted: string, more = {}) =>
    (await ask<Workflow>(create, { method: 'POST', body: { graph: graphOf(wanted), ...more } })).body.graph.name
  expect(await name('Silver feed')).toBe('Silver feed')
  expect(await name('Silver feed')).toBe('Silver feed')
  const numbered = { numbered: true }
  const both = await Promise.all([name('Silver feed', numbered), name('Silver feed', numbered)])
  expect(both.toSorted()).toEqual(['Silver feed 2', 'Silver feed 3'])
  expect(await name('Silver feed 2', numbered)).toBe('Silver feed 4')
  expect(await name('Silver', numbered)).toBe('Silver')
  expect([await name('Top 100', numbered), await name('Top 100', numbered)]).toEqual(['Top 100', 'Top 100 2'])
})

test('requests with one idempotency key create one workflow, also when they overlap', async () => {
  const saveId = 'retried-request'
  const send = async () => (await ask<Workflow>(create, { method: 'POST', body: { graph: graphOf('Once'), numbered: true, saveId } })).body
  const [first, ...others] = await Promise.all([send(), send(), send(), send()])
  expect([...others, await send()]).toEqual(Array(4).fill(first))
  expect((await save(first.id, { revision: 1, graph: graphOf('Once', 8), saveId })).body.revision).toBe(2)
  await ask(remove, { method: 'DELETE', params: { id: first.id } })
  expect((await send()).id).not.toBe(first.id)
})

test('the list comes whole, or page by page', async () => {
  for (const name of ['One', 'Two', 'Three']) await made(graphOf(name))
  const page = async (query = '') => (await ask<{ workflows: WorkflowSummary[]; cursor: string | null }>(list, { query })).body
  const all = await page()
  const first = await page('?limit=2')
  const rest = await page(`?limit=200&before=${first.cursor}`)
  expect([...first.workflows, ...rest.workflows]).toEqual(all.workflows)
  expect([first.workflows.length, rest.cursor, all.cursor]).toEqual([2, null, null])
  expect((await ask<Problem>(list, { query: '?before=yesterday' })).body.code).toBe('bad_request')
})

test('the list is searched by words and tags, and says how many there are of each', async () => {
  const tagged = async (name: string, summary: string, ...tags: string[]) =>
    (await made({ ...graphOf(name), meta: { ...graphOf(name).meta, summary, tags } })).id
  const rain = await tagged('Rain in Zurich', 'Pays 100% when it is dry', 'weather', 'zurich')
  const sun = await tagged('Sun', 'Hours of sunshine', 'weather')
  const found = async (query: string) => {
    const { body } = await ask<{ workflows: WorkflowSummary[]; total: number; tags: object[] }>(list, { query })
    return { ids: body.workflows.map(({ id }) => id), total: body.total, tags: body.tags }
  }
  expect(await found('?search=weather%20ZURICH')).toMatchObject({ ids: [rain], total: 1 })
  expect(await found('?search=100%25')).toMatchObject({ ids: [rain] })
  expect(await found('?search=%25')).toMatchObject({ ids: [rain] })
  expect(await found('?tag=weather&limit=1')).toMatchObject({ ids: [sun], total: 2 })
  expect((await found('?search=nowhere')).tags).toEqual(expect.arrayContaining([{ tag: 'weather', count: 2 }]))
  const graph = { ...graphOf('Moon'), meta: { ...graphOf('Moon').meta, tags: ['night'] } }
  await save(sun, { revision: 1, graph })
  expect(await found('?tag=night&search=moon')).toMatchObject({ ids: [sun] })
  expect(await found('?tag=weather')).toMatchObject({ ids: [rain] })
})

test('an outline says who sees the values of each brick, and counts mistakes', async () => {
  const { id } = (await ask<Workflow>(create, { method: 'POST', body: { template: 'eth-usd-feed' } })).body
  const { body } = await ask<Outline>(outline, { params: { id } })
  expect(Object.fromEntries(body.bricks.map(({ kind, zone }) => [kind, zone]))).toMatchObject({
    trigger: 'worker',
    observe: 'worker',
    agree: 'agreed',
    settle: 'chain',
  })
  expect(body.problems).toBe(0)
  expect((await ask<Outline>(outlineOfTemplate, { params: { slug: 'eth-usd-feed' } })).body).toEqual(body)
  const [node] = graphOf('Feed').nodes
  await save(id, { revision: 1, graph: { ...graphOf('Feed'), nodes: [{ ...node, brick: 'unheard-of' }] } })
  // It is not known here, so that nothing starts the workflow either.
  expect((await ask<Outline>(outline, { params: { id } })).body).toMatchObject({ bricks: [{ kind: null }], problems: 2 })
})

test('a workflow comes from a template that exists', async () => {
  const unknown = await ask<Problem>(create, { method: 'POST', body: { template: 'no-such-template' } })
  expect([unknown.status, unknown.body.code]).toEqual([404, 'template_unknown'])
})

describe('saving', () => {
  test('makes the next revision, and each can be read again', async () => {
    const { id } = await made()
    expect((await save(id, { revision: 1, graph: graphOf('Renamed', 10) })).body).toMatchObject({ revision: 2, name: 'Renamed' })
    expect((await ask(revisions, { params: { id } })).body).toMatchObject({
      revisions: [
        { n: 2, name: 'Renamed', bricks: 1 },
        { n: 1, name: 'Feed' },
      ],
    })
    expect((await ask(revisionOf, { params: { id, n: '1' } })).body).toMatchObject({ n: 1, graph: { name: 'Feed' } })
  })

  test('from a stale revision is refused with the current graph, and changes nothing', async () => {
    const { id } = await made()
    await save(id, { revision: 1, graph: graphOf('Theirs', 10) })
    const stale = await save<Problem & { current: unknown }>(id, { revision: 1, graph: graphOf('Mine', 20) })
    expect(stale.status).toBe(409)
    expect(stale.type).toBe('application/problem+json')
    expect(stale.body).toMatchObject({ code: 'stale_revision', status: 409, current: { revision: 2, graph: { name: 'Theirs' } } })
    expect(stale.body.remedy).not.toBe('')
    expect((await ask(get, { params: { id } })).body).toMatchObject({ revision: 2, name: 'Theirs' })
  })

  test('the same save twice is one revision', async () => {
    const { id } = await made()
    const body = { revision: 1, graph: graphOf('Once', 10), saveId: 'save-0001' }
    expect((await save(id, body)).body.revision).toBe(2)
    expect((await save(id, body)).body.revision).toBe(2)
  })

  test('a graph that did not change makes no revision', async () => {
    const { id } = await made()
    expect((await save(id, { revision: 1, graph: graphOf('Feed') })).body.revision).toBe(1)
  })

  test('of twenty at once from one revision, one wins', async () => {
    const { id } = await made()
    const answers = await Promise.all(Array.from({ length: 20 }, (_, x) => save(id, { revision: 1, graph: graphOf('Race', x + 1) })))
    expect(answers.map(({ status }) => status).sort()).toEqual([200, ...Array(19).fill(409)])
  })
})

describe('versions', () => {
  const listed = async (id: string, query = '') =>
    (await ask<{ revisions: { n: number; label: string | null }[]; more: boolean }>(revisions, { params: { id }, query })).body
  const name = (id: string, n: number, text: string | null) =>
    ask<Problem & { label: string | null }>(label, { method: 'PUT', params: { id, n: String(n) }, body: { label: text } })

  test('are listed page by page', async () => {
    const { id } = await made()
    for (let n = 1; n < 6; n++) await save(id, { revision: n, graph: graphOf('Feed', n) })
    const first = await listed(id, '?limit=4')
    expect([first.revisions.map(({ n }) => n), first.more]).toEqual([[6, 5, 4, 3], true])
    const rest = await listed(id, '?limit=4&before=3')
    expect([rest.revisions.map(({ n }) => n), rest.more]).toEqual([[2, 1], false])
  })

  test('get a name, another, and none', async () => {
    const { id } = await made()
    await save(id, { revision: 1, graph: graphOf('Feed', 1) })
    expect((await name(id, 1, ' Before gold ')).body).toMatchObject({ n: 1, label: 'Before gold' })
    expect(await listed(id, '?labelled=true')).toMatchObject({ revisions: [{ n: 1, label: 'Before gold' }], more: false })
    expect((await ask(revisionOf, { params: { id, n: '1' } })).body).toMatchObject({ label: 'Before gold', graph: { name: 'Feed' } })
    await name(id, 1, null)
    expect((await listed(id, '?labelled=true')).revisions).toEqual([])
    expect((await listed(id)).revisions.map(({ label }) => label)).toEqual([null, null])
  })

  test('take a name of 1 to 80 characters, and only if they exist', async () => {
    const { id } = await made()
    for (const text of ['', '   ', 'x'.repeat(81)]) expect((await name(id, 1, text)).body.code).toBe('bad_request')
    expect((await name(id, 9, 'Ninth')).body.code).toBe('revision_unknown')
  })
})

test('a deleted workflow is gone until it is restored', async () => {
  const { id } = await made()
  await ask(remove, { method: 'DELETE', params: { id } })
  const gone = await ask<Problem>(get, { params: { id } })
  expect([gone.status, gone.body.code]).toEqual([410, 'workflow_deleted'])
  expect((await ask<{ workflows: WorkflowSummary[] }>(list)).body.workflows.map((workflow) => workflow.id)).not.toContain(id)
  await ask(restore, { method: 'POST', params: { id } })
  expect((await ask(get, { params: { id } })).status).toBe(200)
})

test('a shared graph is found by the id of its content', async () => {
  const { body, status } = await ask<{ cid: string; path: string }>(share, { method: 'POST', body: { graph: graphOf('Shared') } })
  expect([status, body.path]).toEqual([201, `/s/${body.cid}`])
  expect((await ask(getShare, { params: { cid: body.cid } })).body).toMatchObject({ cid: body.cid, graph: graphOf('Shared') })
  expect((await ask<Problem>(getShare, { params: { cid: `b${'a'.repeat(58)}` } })).body.code).toBe('share_unknown')
})

test('a shared graph leaves its pinned values behind', async () => {
  const graph = graphOf('Pinned')
  const pinned: Graph = { ...graph, meta: { ...graph.meta, pins: { n1: { value: 'private' } } } }
  const { body } = await ask<{ cid: string }>(share, { method: 'POST', body: { graph: pinned } })
  expect((await ask(getShare, { params: { cid: body.cid } })).body).toMatchObject({ graph })
  expect(JSON.stringify((await ask(getShare, { params: { cid: body.cid } })).body)).not.toContain('private')
})

describe('a request that is not as described', () => {
  test('names the field', async () => {
    const { id } = await made()
    const { status, body } = await save<Problem>(id, { revision: 'one', graph: graphOf('x') })
    expect([status, body.code, body.errors?.[0]?.path]).toEqual([400, 'bad_request', 'revision'])
  })
  test('carries the graph parser’s own code', async () => {
    const { body } = await ask<Problem>(create, { method: 'POST', body: { graph: { format: 'phat.graph/5' } } })
    expect([body.status, body.code]).toEqual([400, 'newer_format'])
  })
  test('is not read to its end when it is too long', async () => {
    const { body } = await ask<Problem>(create, { method: 'POST', body: JSON.stringify({ name: 'x'.repeat(MAX_BODY_BYTES) }) })
    expect([body.status, body.code]).toEqual([413, 'too_large'])
  })
  test('is refused when it is no JSON', async () => {
    expect((await ask<Problem>(create, { method: 'POST', body: '{"name":' })).body.code).toBe('not_json')
  })
})

test('a database that is down is named so, with what to do', async () => {
  const url = process.env.DATABASE_URL
  process.env.DATABASE_URL = 'postgresql://nobody@127.0.0.1:9/none'
  try {
    const { status, body } = await ask<Problem>(list)
    expect([status, body.code, body.retry]).toEqual([503, 'database_down', true])
  } finally {
    process.env.DATABASE_URL = url
  }
})
