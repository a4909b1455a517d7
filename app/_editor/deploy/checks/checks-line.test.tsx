import { readFileSync } from 'node:fs'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { type Graph, graphSchema, NOTHING_HAPPENS, type StressResult } from '@/engine/core'
import { ChecksLine } from './checks-line'
import { describeStress, useStressCheck } from './stress-check'

const act = () => {}
const render = (graph: Graph) => renderToStaticMarkup(<Checks graph={graph} />)

function Checks({ graph }: { graph: Graph }) {
  return (
    <ChecksLine
      graph={graph}
      lastDryRun={{ state: 'none' }}
      dryRun={{ isRunning: false, start: act, show: act }}
      stress={useStressCheck(graph)}
      onOpenStressTest={act}
      onBacktest={act}
    />
  )
}

function fetching(method: string): Graph {
  const node = { id: 'fetch', brick: 'http-fetch', version: 1, config: { url: 'https://a.example', method }, position: { x: 0, y: 0 } }
  return graphSchema.parse({ format: 'phat.graph/1', name: 'Test', nodes: [node], wires: [], meta: {} })
}

it('has a button for each of the three checks', () => {
  const html = render(graphSchema.parse(JSON.parse(readFileSync('public/templates/eth-usd-demo.json', 'utf8'))))
  const buttons = html.match(/<button.*?<\/button>/g)?.map((button) => button.replaceAll(/<[^>]+>/g, ''))
  expect(buttons).toEqual(['Dry run: not run', 'Stress test: running', 'Run backtest'])
})

it('runs the stress test of a workflow that only reads', () => {
  expect(render(fetching('GET'))).toContain('Stress test: running')
})

it.each(['POST', 'DELETE'])('waits for a click before it sends a %s request', (method) => {
  const html = render(fetching(method))
  expect(html).not.toContain('Stress test: running')
  expect(html).toContain('Run stress test')
})

it('says “passed” only of a complete stress test that nothing got through, and otherwise what was found or left out', () => {
  const statusOf = (result: Partial<StressResult>) =>
    describeStress({ state: 'done', result: { events: [], ...result } as StressResult }, true)
  expect(statusOf({ verdict: 'safe' })).toMatchObject({ status: 'passed', note: undefined })
  expect(statusOf({ verdict: 'safe', incomplete: true, untested: ['old data'] })).toMatchObject({
    status: 'no findings',
    note: 'The stress test did not cover old data.',
  })
  expect(statusOf({ verdict: 'inconclusive', reason: NOTHING_HAPPENS })).toMatchObject({
    tone: 'neutral',
    note: expect.stringContaining('condition'),
  })
  expect(statusOf({ verdict: 'inconclusive', reason: 'It fails.' })).toMatchObject({ tone: 'warn', note: 'It fails.' })
  const cause = { node: 'limit', reason: '12 is below 16.', remedy: 'Remove it.' }
  const crash = (outcome: 'missed' | 'held', providers: number) =>
    statusOf({ verdict: 'safe', events: [{ event: 'crash', sources: [], providers, node: 'feed', value: '80', outcome, cause }] })
  expect(crash('missed', 1)).toMatchObject({ tone: 'warn', note: 'A fall of 85\u00a0%: feed stays at 80. Blocked by limit. Remove it.' })
  expect(crash('held', 3).status).toBe('real moves get blocked')
  expect(crash('held', 1)).toMatchObject({ status: 'passed', note: expect.stringContaining('Held by limit') })
  expect(statusOf({ verdict: 'reached', summary: '2 of 9 corrupted responses reach the chain.' })).toMatchObject({
    status: 'bad data gets through',
    sentence: '2 of 9 corrupted responses reach the chain.',
  })
})
