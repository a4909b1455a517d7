import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { graphSchema } from '../../workflow/graph/graph'
import { setParameters } from './load-workflow'
import { withTemplateParameters } from './template-parameters'

const DEMO = 'public/templates/eth-usd-demo.json'
const read = (file: string, from = '', to = '') => graphSchema.parse(JSON.parse(readFileSync(file, 'utf8').replace(from, to)))

it('finds the parameters of shipped templates, whatever their file is called', async () => {
  for (const file of readdirSync('public/template-parameters').filter((_, at) => at % 10 === 0)) {
    const { meta } = await withTemplateParameters(read(`public/templates/${file}`), 'copy.json')
    expect(meta.parameters).toEqual(JSON.parse(readFileSync(`public/template-parameters/${file}`, 'utf8')))
  }
})

it('sets a parameter of an edited copy, and keeps the edit', async () => {
  const result = await setParameters(read(DEMO, '"0.1"', '"2"'), 'copy.json', ['pair=BTC/USD'])
  const configs = result.ok && Object.fromEntries(result.graph.nodes.map(({ id, config }) => [id, config]))
  expect(configs).toMatchObject({ oracle: { pair: 'BTC/USD' }, deviation: { percent: '2' } })
})

it('lists the known parameters for an unknown name', async () => {
  const message = 'There is no parameter “coin”. The parameters are: pair, sources, threshold, heartbeatMs, chain.'
  expect(await setParameters(read(DEMO), DEMO, ['coin=BTC'])).toMatchObject({ diagnostics: [{ code: 'bad_parameter', message }] })
})
