import { describe, expect, it } from 'vitest'
import { compile } from '../../compile/compile'
import { bundleIdOf, catalogue, TEMPLATE_SLUGS, templateFile, templateForm, unwrap } from '../custom/custom.fixture'
import { parseGraph } from '../parse-graph'
import { applyParameters } from './apply-parameters'
import { detachSetting, freeName, parameterAt, putParameter, removeParameter } from './edit-parameters'
import { syncParameters } from './sync-parameters'

const configOf = (graph, id) => graph.nodes.find((node) => node.id === id).config
const edit = (graph, id, change) => ({
  ...graph,
  nodes: graph.nodes.map((node) => (node.id === id ? { ...node, config: change(node.config) } : node)),
})
const fill = (slug, values) => unwrap(applyParameters(templateForm(slug), values)).graph
const named = (graph, name) => graph.meta.parameters.find((parameter) => parameter.name === name)

it.each(TEMPLATE_SLUGS)('%s has parameters whose defaults give the template’s bundle and diagnostics', (slug) => {
  const [file, form] = [templateFile(slug), templateForm(slug)]
  expect(form.meta.parameters.length).toBeGreaterThan(0)
  for (const { dependsOn = [] } of form.meta.parameters) for (const name of dependsOn) expect(named(form, name)).toBeDefined()
  expect(bundleIdOf(form)).toBe(bundleIdOf(file))
  expect(form.meta.targets).toEqual(file.meta.targets)
  expect(compile(form, catalogue).diagnostics).toEqual(compile(file, catalogue).diagnostics)
})

describe('filling a form', () => {
  it('writes one value to every setting that shares it', () => {
    const graph = fill('btc-usd-feed', { base: 'LINK', chain: 'eip155:10' })
    expect([configOf(graph, 'oracle').pair, configOf(graph, 'feed').description]).toEqual(['LINK/USD', 'LINK / USD'])
    expect(graph.meta.targets).toEqual({ feed: [{ chain: 'eip155:10', contract: 'feed' }] })
    expect(named(graph, 'base').default).toBe('LINK')
  })

  it('sets the contract that is read and the one that is written', () => {
    const contract = `0x${'ab'.repeat(20)}`
    const graph = fill('upkeep', { contract })
    expect([configOf(graph, 'check').contract, graph.meta.targets.perform[0].contract]).toEqual([contract, contract])
  })

  it('warns of a description that still names the old source', () => {
    const warningsOf = (values) => unwrap(applyParameters(templateForm('protocol-tvl'), values)).warnings
    expect(warningsOf({ protocol: 'lido' })).toMatchObject([{ code: 'parameter_unchanged', path: 'description' }])
    expect(warningsOf({ protocol: 'lido', description: 'Lido TVL, USD' })).toBeUndefined()
    expect(warningsOf({ protocol: 'aave' })).toBeUndefined()
  })

  it('keeps a value in a URL as text', () =>
    expect(configOf(fill('protocol-tvl', { protocol: '../a?b=$&{{min}}\ud800' }), 'defillama').url).toBe(
      'https://api.llama.fi/tvl/..%2Fa%3Fb%3D%24%26%7B%7Bmin%7D%7D%EF%BF%BD',
    ))

  it('keeps a secret’s reference in a URL, so that the workflow declares it', () =>
    expect(compile(fill('protocol-tvl', { protocol: '{secret:KEY}' }), catalogue).compiled.permissions.secrets).toEqual(['KEY']))

  it.each([
    ['{"id": "{{a}}"}', 'x", "admin": "1', false],
    ['{"id": "{{a}}"}', 'x\\', false],
    ['{"id": "{{a}}"}', "it's", true],
    ["$.rates['{{a}}']", "EUR','USD", false],
    ['return `{{a}}`', '$' + '{1}', false],
    ["It's {{a}}", `"O'Neil"`, true],
    ['https://example.com/?q={{a}}', '..', true],
  ])('in %s, decides whether %s stays in its place', (text, a, ok) => {
    const parameter = { name: 'a', label: 'A', type: 'text', default: 'x', settings: [{ node: 'feed', path: ['description'], text }] }
    expect(applyParameters(putParameter(templateFile('eth-usd-feed'), parameter), { a }).ok).toBe(ok)
  })

  it.each([['4294967294'], [1000], ['length']])('does not write to the item %s of a short list, and warns', (key) => {
    const parameter = { name: 'a', label: 'A', type: 'text', default: 'okx', settings: [{ node: 'oracle', path: ['sources', key] }] }
    const graph = putParameter(templateFile('eth-usd-feed'), parameter)
    expect(graph.nodes).toEqual(templateFile('eth-usd-feed').nodes)
    expect(compile(graph, catalogue).diagnostics).toMatchObject([{ code: 'parameter_mismatch' }])
  })

  it.each([
    ['weather-insurance', { noPayoutMm: '10' }, 'one of'],
    ['protocol-tvl', { protocol: '..' }, 'the URL’s path'],
    ['eth-usd-feed', { treshold: '1' }, 'threshold'],
    ['eth-usd-feed', { threshold: 1 }, 'a decimal number'],
    ['eth-usd-feed', { chain: 'mainnet' }, 'a chain id'],
    ['eth-usd-feed', { sources: 'kraken' }, 'a list'],
    ['cre-report', { receiver: '0x12' }, 'an address'],
    ['weather-insurance', { latitude: '' }, 'cannot be empty'],
  ])('refuses in %s the value %j', (slug, values, words) =>
    expect(applyParameters(templateForm(slug), values)).toMatchObject({
      ok: false,
      diagnostics: [{ code: 'bad_parameter', path: Object.keys(values)[0], message: expect.stringContaining(words) }],
    }),
  )

  it('warns when a file’s setting differs from its parameter, and compiles the setting', () => {
    const change = (config) => ({ ...config, percent: '3' })
    const graph = edit(templateForm('eth-usd-feed'), 'deviation', change)
    expect(compile(graph, catalogue).diagnostics).toMatchObject([
      { severity: 'warning', code: 'parameter_mismatch', node: 'deviation', path: 'percent' },
    ])
    expect(bundleIdOf(graph)).toBe(bundleIdOf(edit(templateFile('eth-usd-feed'), 'deviation', change)))
  })

  it.each(['__proto__', '$prefix'])('refuses a file that binds %s', (key) => {
    const graph = templateForm('eth-usd-feed')
    const parameters = [{ name: 'a', label: 'A', type: 'json', settings: [{ node: 'oracle', path: [key] }] }]
    expect(parseGraph({ ...graph, meta: { ...graph.meta, parameters } }).ok).toBe(false)
  })
})

describe('editing', () => {
  it('follows a changed or cleared setting to those that share its parameter', () => {
    const before = templateForm('backup-source')
    const after = syncParameters(
      before,
      edit(before, 'backup-limits', (config) => ({ ...config, min: '5' })),
    )
    expect([named(after, 'min').default, configOf(after, 'main-limits').min]).toEqual(['5', '5'])
    const cleared = syncParameters(
      after,
      edit(after, 'main-limits', ({ min: _, ...config }) => config),
    )
    expect([named(cleared, 'min').default, configOf(cleared, 'backup-limits').min]).toEqual([undefined, undefined])
  })

  it('never replaces a setting that differs from its parameter during an edit elsewhere', () => {
    const form = templateForm('http-json-feed')
    const parameters = form.meta.parameters.map((one) => (one.name === 'url' ? { ...one, default: 'https://unseen.example/' } : one))
    const before = { ...form, meta: { ...form.meta, parameters } }
    for (const after of [
      syncParameters(
        before,
        edit(before, 'limits', (config) => ({ ...config, min: '5' })),
      ),
      removeParameter(before, 'max'),
      detachSetting(before, { node: 'select', path: ['unit'] }),
      putParameter(before, { ...named(before, 'min'), default: '7' }, 'min'),
    ])
      expect(configOf(after, 'fetch').url).toBe(configOf(form, 'fetch').url)
    expect(configOf(putParameter(before, named(before, 'url'), 'url'), 'fetch').url).toBe('https://unseen.example/')
  })

  it('detaches a text that is edited by hand, and the settings of a removed brick', () => {
    const before = templateForm('btc-usd-feed')
    const after = syncParameters(
      before,
      edit(before, 'feed', (config) => ({ ...config, description: 'Bitcoin' })),
    )
    expect(configOf(after, 'feed').description).toBe('Bitcoin')
    expect(parameterAt(after, { node: 'feed', path: ['description'] })).toBeUndefined()
    expect(syncParameters(after, { ...after, nodes: [] }).meta.parameters).toBeUndefined()
  })

  it('renames a parameter in the texts of others, and leaves its value when it is removed', () => {
    const before = templateForm('btc-usd-feed')
    const renamed = putParameter(before, { ...named(before, 'base'), name: 'asset', default: 'SOL' }, 'base')
    expect(configOf(renamed, 'oracle').pair).toBe('SOL/USD')
    const removed = unwrap(applyParameters(removeParameter(renamed, 'asset'), { quote: 'EUR' })).graph
    expect(configOf(removed, 'oracle').pair).toBe('SOL/EUR')
  })

  it('leaves a message’s own placeholder to the brick, also if a parameter has its name', () => {
    const before = templateForm('large-transfer')
    const after = putParameter(before, { ...named(before, 'decimals'), name: 'value' }, 'decimals')
    expect(after.nodes).toEqual(before.nodes)
    expect(putParameter(after, { ...named(after, 'value'), name: 'digits' }, 'value').nodes).toEqual(before.nodes)
    expect(() => putParameter(before, { ...named(before, 'symbol'), name: 'value' }, 'symbol')).toThrow(/already uses/)
  })

  it('keeps a text as it is when the removed parameter made it a URL', () => {
    const settings = [{ node: 'defillama', path: ['url'], text: '{{base}}/{{rest}}' }]
    const parameterOf = (name, value) => ({ name, label: name, type: 'text', default: value, settings })
    const graph = [parameterOf('base', 'https://api.llama.fi'), parameterOf('rest', 'tvl/aave')].reduce(
      (now, parameter) => putParameter(now, parameter),
      templateFile('protocol-tvl'),
    )
    expect(configOf(removeParameter(graph, 'base'), 'defillama').url).toBe('https://api.llama.fi/tvl/aave')
  })

  it('gives a setting to one parameter only, and refuses a name that is taken', () => {
    const before = templateForm('eth-usd-feed')
    const setting = { node: 'deviation', path: ['percent'] }
    const after = putParameter(before, { name: 'move', label: 'Move', type: 'decimal', default: '2', settings: [setting] })
    expect([named(after, 'threshold'), configOf(after, 'deviation').percent]).toEqual([undefined, '2'])
    expect(() => putParameter(after, { ...named(after, 'move'), name: 'pair' }, 'move')).toThrow(/already a parameter/)
    expect(named(detachSetting(after, setting), 'move')).toBeUndefined()
  })

  it.each([
    ['Max age', 'maxAge'],
    ['URL', 'url2'],
    ['Équipe', 'equipe'],
    ['24 hours', 'value24Hours'],
    ['価格', 'value'],
  ])('names “%s” %s', (label, name) => expect(freeName(label, ['url'])).toBe(name))
})
