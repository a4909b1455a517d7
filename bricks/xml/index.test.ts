import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import xml from '.'

const run = async (value: string, path: string, config: Record<string, unknown> = {}) =>
  (await runBrick(xml, { config: { path, ...config }, inputs: { value } })).outputs.value
const point = (position: number, price: number) => `<Point><position>${position}</position><price.amount>${price}</price.amount></Point>`
const hours = `<?xml version="1.0"?><Doc><curveType>A03</curveType>${point(1, 40)}${point(2, -60)}${point(3, -20)}${point(4, 80)}</Doc>`
const ecb = `<gesmes:Envelope xmlns:gesmes="http://www.gesmes.org/xml/2002-08-01" xmlns="http://www.ecb.int/vocabulary/2002-08-01/eurofxref">
  <Cube><Cube time='2026-09-04'><Cube currency='USD' rate='1.1712'/><Cube currency='CZK' rate='24.395'/></Cube></Cube></gesmes:Envelope>`
const entry = (fields: string) => `<entry><content><m:properties>${fields}</m:properties></content></entry>`
const treasury = `<feed xmlns:d="urn:d" xmlns:m="urn:m">${entry('<d:BC_10YEAR m:type="Edm.Double">4.57</d:BC_10YEAR>')}${entry('')}</feed>`

it.each([
  [hours, 'Point/price.amount', { take: 'all' }, ['40', '-60', '-20', '80']],
  [hours, '/Doc/Point[position=2]/price.amount/text()', {}, '-60'],
  [hours, '//Point[last()]/price.amount', { take: 'all' }, ['80']],
  [ecb, "Cube[@currency='CZK']/@rate", {}, '24.395'],
  [ecb, '/gesmes:Envelope//@rate', { take: 'all' }, ['1.1712', '24.395']],
  [ecb, '@time', { as: 'text' }, '2026-09-04'],
  [treasury, 'entry[1]//d:BC_10YEAR', {}, '4.57'],
  [treasury, 'BC_10YEAR', { take: 'last', empty: 'skip' }, '4.57'],
  ['\ufeff\n<a><![CDATA[ 0.12345678901234567890123 ]]></a>', 'a', {}, '0.12345678901234567890123'],
  ['<a>&#45;1<!-- 9 -->,5</a>', 'a', {}, '-1.5'],
  ['<!DOCTYPE a SYSTEM "a.dtd"><a>&lt;&amp;&#x41;</a>', 'a', { as: 'text' }, '<&A'],
  ['<a id="1"><b>2</b></a>', '', {}, { a: [{ '@id': '1', b: [{ '#text': '2' }] }] }],
])('reads case %# by its path', async (text, path, config, expected) => {
  expect(await run(text, path, config)).toEqual(expected)
})

it('repeats the values that an ENTSO-E curve of type A03 omits, up to the end of the period', async () => {
  const interval = '<timeInterval><start>2026-03-02T23:00Z</start><end>2026-03-03T03:00Z</end></timeInterval><resolution>PT60M</resolution>'
  const text = `<TimeSeries><curveType>A03</curveType><Period>${interval}${point(1, 50)}${point(3, -3)}</Period></TimeSeries>`
  expect(await run(text, 'price.amount', { take: 'all' })).toEqual(['50', '50', '-3', '-3'])
})

it.each([
  ['a truncated document', hours.slice(0, -6), 'price.amount', 'not_xml'],
  ['an entity from a DTD', '<!DOCTYPE a [<!ENTITY e "1">]><a>&e;</a>', 'a', 'not_xml'],
  ['a web page', '<html><body>503</body></html>', 'body', 'not_xml'],
  ['an error document', '<Acknowledgement><Reason><text>No data</text></Reason></Acknowledgement>', 'price', 'path_missing'],
  ['an item without the element', treasury, 'BC_10YEAR', 'value_empty'],
  ['an item without the branch', '<r><i><v><p>1</p></v></i><i/></r>', 'i/v/p', 'value_empty'],
  ['a point beside decimal commas', '<r><p>1,5</p><q>1.234</q></r>', 'q', 'number_ambiguous'],
  ['an empty element', '<a><b/></a>', 'b', 'value_empty'],
  ['an element with children', hours, 'Point', 'path_type'],
  ['a name in two namespaces', '<a xmlns:x="urn:x"><b>1</b><x:b>2</x:b></a>', 'b', 'path_ambiguous'],
  ['an ambiguous number', '<a>1,234</a>', 'a', 'number_ambiguous'],
  ['deep nesting', `${'<a>'.repeat(65)}${'</a>'.repeat(65)}`, 'a', 'too_deep'],
  ['nesting that overflows the stack', '<a>'.repeat(100_000), 'a', 'too_deep'],
])('refuses %s', async (_, text, path, code) => {
  await expect(run(text, path, { take: 'all' })).rejects.toMatchObject({ code })
})

it.each(['$.a', 'a[0]', 'a[b>1]', 'a/', 'sum(a)'])('refuses the path %s before any run', (path) => {
  expect(xml.check?.({ config: xml.config.parse({ path }), inputs: {} })).toMatchObject([{ code: 'bad_path', path: 'path' }])
})
