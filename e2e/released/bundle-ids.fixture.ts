import { expect } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, compile, makeBundle, parseGraph } from '@/engine/core'
import { readReleased } from './releases.fixture'

const catalogue = catalogueOf(bricks)

/** Compiles the graphs of the release in `folder`, and expects the bundle ids that the release gave them. */
export function expectReleasedBundleIds(folder: string): void {
  const graphs = readReleased<Record<string, unknown>>(folder, 'graphs.json')
  const now = Object.entries(graphs).map(([file, json]) => {
    const parsed = parseGraph(json)
    if (!parsed.ok) return [file, parsed.diagnostics[0]?.message]
    const { compiled, diagnostics } = compile(parsed.graph, catalogue)
    return [file, compiled ? makeBundle(compiled).id : diagnostics.find(({ severity }) => severity === 'error')?.message]
  })
  expect(Object.fromEntries(now)).toEqual(readReleased<Record<string, string>>(folder, 'bundle-ids.json'))
}
