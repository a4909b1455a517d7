import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { fromValidSettings } from '@/app/_graph/valid-settings'
import { bricks } from '@/bricks'
import contractWrite from '@/bricks/contract-write'
import { emptyGraph, type GraphNode } from '@/engine/core'
import { proposeField } from '@/engine/workflow/source'
import { setConfig } from '../edit/config'
import { withField } from '../edit/plumbing/builder.fixture'
import { valueChoices } from '../edit/value-choices'
import { EditorProvider } from '../state/context'
import { createEditorStore } from '../state/store'
import { ConfigForm } from './config-form'

function labelsOf(config: GraphNode['config']): string[] {
  const node = { id: 'write', brick: contractWrite.id, version: contractWrite.version, config, position: { x: 0, y: 0 } }
  const html = renderToStaticMarkup(
    <EditorProvider store={createEditorStore(bricks, { ...emptyGraph(), nodes: [node] })}>
      <ConfigForm node={node} brick={contractWrite} diagnostics={[]} />
    </EditorProvider>,
  )
  return [...html.matchAll(/>(Calls|Function|Report|Decimals[^<]*)</g)].flatMap((match) => match[1] ?? [])
}

it.each<[GraphNode['config'], string[]]>([
  [{}, ['Function']],
  [{ signature: 'payout()' }, ['Function']],
  [{ signature: 'record(uint256 invoiceId, uint256 amount, bool paid)' }, ['Function', 'Decimals of amount']],
  [{ signature: 'f((int8 low) range)', decimalsOf: { old: 'x' } }, ['Function', 'Decimals of range.low', 'Decimals of old']],
  [{ mode: 'onReport', report: 'int256 price' }, ['Calls', 'Report', 'Decimals of price']],
])('shows for %j the fields %j', (config, labels) => {
  expect(labelsOf(config)).toEqual(labels)
})

it('asks for the decimals of a wired number until they are entered, and never for those of an id', () => {
  const builder = withField().drop('contract-write', { signature: 'set(uint256 stationId, int256 temperature)' })
  builder.wire('json-select.value', 'contract-write.stationId').wire('json-select.value', 'contract-write.temperature')
  const asked = () => builder.state().compiled.problems.filter(({ code }) => code === 'decimals_unset')
  expect(asked()).toMatchObject([{ kind: 'unfinished', path: 'decimalsOf.temperature' }])
  builder.state().commit(setConfig(builder.graph(), 'contract-write', ['decimalsOf', 'temperature'], 0))
  expect(asked()).toEqual([])
})

it('offers a value once, after its agreement', () => {
  const builder = withField().drop('contract-write', { signature: 'set(int256 low, int256 temperature)' })
  builder.wire('json-select.value', 'contract-write.low')
  const { compiled, catalogue } = builder.state()
  const choices = valueChoices(builder.graph(), compiled.views, catalogue, { node: 'contract-write', port: 'temperature' })
  expect(choices[0]).toMatchObject({ name: 'a', from: { node: 'auto-agree', port: 'value' } })
  expect(choices.filter(({ name }) => name === 'a')).toHaveLength(1)
})

it('describes a brick by its valid settings only', () => {
  const settings = { signature: 'set(int256 a)', decimalsOf: { a: '' } }
  expect(fromValidSettings(contractWrite, settings, (config) => config.signature)).toBe('set(int256 a)')
  expect(fromValidSettings(contractWrite, settings, (config) => config.decimalsOf)).toBeUndefined()
})

it.each([
  ['id', undefined],
  ['invoice_number', undefined],
  ['itemCount', undefined],
  ['status_code', undefined],
  ['total', 'USD'],
])('gives the clicked field %s beside a currency the unit %s', (name, unit) => {
  const { source } = proposeField(JSON.stringify({ [name]: 70411, currency: 'USD' }), [name], 0)
  expect(source?.confirmed.value.as).toBe('decimal')
  expect(source?.confirmed.value.unit).toBe(unit)
})
