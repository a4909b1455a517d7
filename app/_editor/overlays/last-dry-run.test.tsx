import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { emptyGraph, type Graph } from '@/engine/core'
import { DryRunCheck } from '../deploy/checks/dry-run-check'
import type { CompletedDryRun, DryRun } from '../state/dry-run'
import { lastDryRunOf } from './last-dry-run'

const graph = emptyGraph('Feed')
const edited: Graph = { ...graph, nodes: [{ id: 'n', brick: 'manual', version: 1, config: {}, position: { x: 0, y: 0 } }] }
const done = (ok: boolean, more: Partial<CompletedDryRun> = {}) =>
  ({
    state: 'done',
    result: { ok, report: { slots: [{ node: 'write', payload: '0x01' }] } },
    graph,
    atMs: Date.UTC(2026, 10, 22, 14, 32),
    ...more,
  }) as CompletedDryRun
const said = (run: DryRun, now = graph) => renderToStaticMarkup(<DryRunCheck last={lastDryRunOf(run, now)} />).replace(/<[^>]+>/g, '')

it('says how the last dry run went, also when it did not go well or is old', () => {
  expect(said({ state: 'none' })).toBe('Dry run: not run')
  expect(said(done(true))).toBe('Dry run: passed')
  expect(said(done(false))).toBe('Dry run: refused')
  expect(said(done(true), edited)).toBe('Dry run: outdated')
  expect(said(done(true, { pause: { ran: new Set(), next: 'n' } }))).toBe('Dry run: not run')
})

it('never counts a run with sample data as passed, and passes on none of its calldata', () => {
  const sample = done(true, { sample: true })
  expect(said(sample)).toBe('Dry run: sample data')
  expect(lastDryRunOf(sample, graph).calls).toBeUndefined()
  expect(lastDryRunOf(done(true), graph).calls).toEqual([{ node: 'write', payload: '0x01' }])
})

it('never counts a run with mock data as passed, and passes on none of its calldata', () => {
  const mocked = done(true, { mocked: ['fetch'] })
  expect(said(mocked)).toBe('Dry run: mock data')
  expect(lastDryRunOf(mocked, graph).calls).toBeUndefined()
  expect(said(done(true, { mocked: [] }))).toBe('Dry run: passed')
})

it('keeps the result of a run on real data after a value was tried', () => {
  const tried = done(true, { mocked: ['median'], untried: done(true) })
  expect([said(tried), said(tried, edited)]).toEqual(['Dry run: passed', 'Dry run: outdated'])
})

it('does not report a refusal under injected faults as an error', () => {
  const injected = { faults: { lie: 3 }, sources: {} }
  expect(said(done(false, { injected }))).toBe('Dry run: simulated faults')
  expect(renderToStaticMarkup(<DryRunCheck last={lastDryRunOf(done(false, { injected }), graph)} />)).not.toContain('text-bad')
  expect(lastDryRunOf(done(true, { injected }), graph)).toEqual({ state: 'passed', atMs: expect.any(Number) })
  expect(said(done(false, { injected: { faults: { lie: 0 }, sources: {} } }))).toBe('Dry run: refused')
})
