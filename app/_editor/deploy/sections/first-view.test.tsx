import { readFileSync } from 'node:fs'
import type { ReactNode } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import type { Quote } from '@/app/_schemas'
import { bricks } from '@/bricks'
import { catalogueOf, compile, graphSchema } from '@/engine/core'
import { isUntitled } from '../../save/is-untitled'
import { formOf, LOCAL } from '../sheet.fixture'
import { Costs } from './costs'
import { PermissionsSection } from './permissions-section'

const graph = graphSchema.parse(JSON.parse(readFileSync('public/templates/eth-usd-demo.json', 'utf8')))
const { compiled } = compile(graph, catalogueOf(bricks))
if (!compiled) throw new Error('The demo does not compile.')
const textOf = (node: ReactNode) =>
  renderToStaticMarkup(node)
    .replaceAll(/<[^>]+>/g, ' ')
    .replaceAll(/\s+/g, ' ')
const costs = (quote?: object, costMissing?: string) => (
  <Costs form={formOf()} quote={quote as Quote} isQuoted costMissing={costMissing} settlements={compiled.settlements} />
)

function quoteOn(change: object) {
  const wei = { weiPerWrite: '1000000000000000', weiPerFirstWrite: '2000000000000000', weiPerMonthAtMost: '1000000000000000000' }
  const cost = { chain: LOCAL, name: 'Chain', symbol: 'ETH', ...wei, weiPerDayAtMost: null, relayer: { low: false }, ...change }
  return { targets: [{}], costs: [cost], substrateCosts: [], warnings: [], operators: [], settlements: compiled?.settlements }
}

it('asks for a name only if the workflow is untitled', () => {
  expect(['Untitled', 'Untitled 3', ' ', 'Untitled feed'].map((name) => isUntitled({ name }))).toEqual([true, true, true, false])
})

it('lists the hosts and a contract call before there is a quote, and no empty rows', () => {
  const show = (settlements = compiled.settlements) =>
    textOf(<PermissionsSection compiled={{ ...compiled, settlements }} quote={undefined} chains={[]} />)
  expect(show()).toContain('Allowed hosts market.demo.invalid')
  expect(show()).not.toMatch(/calls|Secrets|Effects/)
  expect(show([{ slot: 0, node: 'pay', interface: 'pay(uint256)' }])).toContain('Allowed contract calls pay(uint256)')
})

it('holds the cost’s place while the quote loads, or says what it needs', () => {
  expect(renderToStaticMarkup(costs())).toMatch(/aria-busy="true".*First write.*Each later write/)
  expect(textOf(costs(undefined, 'Enter the contract address for pay.'))).toContain('Cost Enter the contract address for pay.')
})

it('shows test funds on the local chain, and dollars elsewhere', () => {
  const local = textOf(costs(quoteOn({ local: true, coinUsd: null })))
  expect(local).toContain('free test funds')
  expect(local).not.toContain('$')
  expect(textOf(costs(quoteOn({ local: false, coinUsd: '3000' })))).toContain('$3,000')
})

it('says what the cost of a pay list assumes', () => {
  const withList = (payments: number | null, writes: number) =>
    textOf(costs(quoteOn({ coinUsd: null, writesPerRun: writes, lists: [{ node: 'pay', payments, itemsPerWrite: 16, writes }] })))
  expect(withList(null, 1)).toContain('assume one transaction per run, which pays up to 16 items')
  expect(withList(100, 7)).toMatch(/First run, 7 transactions.*100 payments, priced as 7 full transactions of 16/)
  expect(textOf(costs(quoteOn({ coinUsd: null })))).not.toContain('assume')
})

it('states the requests a month of each chain and source, and those of one run where runs have no schedule', () => {
  const rpc = { chain: 'eip155:8453', name: 'Base', perRun: 20, perMonthAtLeast: 432_000, perMonthAtMost: 1_209_600 }
  const hosts = [
    { host: 'api.example.com', perRun: 7, perMonth: 302_400 },
    { host: 'hook.example.com', perRun: 1, perMonth: 0, isPerRunExtra: true },
    { host: 'market.demo.invalid', perRun: 7, perMonth: 302_400 },
  ]
  const rpcRequests = [rpc, { ...rpc, chain: 'eip155:10', name: 'OP', perMonthAtMost: null }]
  expect(textOf(costs({ ...quoteOn({ coinUsd: null }), hosts, rpcRequests }))).toMatch(
    /RPC of Base 430,000 to 1,200,000 RPC of OP 430,000 \+ 20 per run api.example.com 300,000 hook.example.com 1 per run $/,
  )
})
