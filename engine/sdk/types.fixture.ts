// What the builder’s types accept and refuse. The type check reads this file, and package.heavy.test.ts checks it against the package.
import { anyBrick, bricks, type Confirmed, type Output, workflow } from './index'

const flow = workflow('Types')
const trigger = flow.add('trigger', bricks.manual.v1())
const api = flow.add('api', bricks.httpFetch.v7({ url: 'https://api.example.com/' }, { run: trigger.run }))
const oracle = flow.add('oracle', bricks.priceOracle.v6({ pair: 'ETH/USD' }))
const json = { json: api.body }

// @ts-expect-error a required setting that may be undefined, as an environment variable is
bricks.httpFetch.v7({ url: ['https://api.example.com/'].at(1) })
// @ts-expect-error a misspelt setting
bricks.httpFetch.v7({ url: '', ulr: '' })
// @ts-expect-error a misspelt setting beside one that is a type parameter
bricks.jsonSelect.v7({ as: 'text', pth: '$' }, json)
// @ts-expect-error a misspelt setting inside a list
bricks.priceOracle.v6({ pair: 'ETH/USD', custom: [{ name: '', url: '', pth: '' }] })
// @ts-expect-error a setting of a brick that has none
bricks.manual.v1({ every: 1 })
// @ts-expect-error an unknown choice
bricks.jsonSelect.v7({ as: 'number' }, json)
// @ts-expect-error a decimal as a float
bricks.bound.v1({ min: 0.1 }, { value: oracle.price })
// @ts-expect-error an unknown version
bricks.median.v0
// @ts-expect-error an unknown output
api.json
// @ts-expect-error an unknown input
bricks.median.v1({}, { value: oracle.price, weight: '1' })
bricks.sources.v3({}, { run: trigger.run, quoteETH: oracle.price })
// @ts-expect-error JSON as the price of a quote currency
bricks.sources.v3({}, { quoteETH: api.body })
// @ts-expect-error a missing input
bricks.median.v1({}, { run: trigger.run })
// @ts-expect-error no inputs at all
bricks.median.v1({})
// @ts-expect-error JSON into a number
bricks.median.v1({}, { value: api.body })
// @ts-expect-error a signal into a value
bricks.identical.v1({}, { value: trigger.run })
// @ts-expect-error a value into a signal
bricks.stop.v1({}, { run: api.body })
// @ts-expect-error a brick instead of its output
bricks.median.v1({}, { value: oracle })

flow.add('a', bricks.median.v1({}, { value: oracle.price })).value satisfies Output<'price'>
// @ts-expect-error JSON stays JSON through Max age
flow.add('a', bricks.maxAge.v1({}, { value: api.body })).value satisfies Output<'decimal'>
// @ts-expect-error the default of `as` is decimal
flow.add('a', bricks.jsonSelect.v7({}, json)).value satisfies Output<'text'>
// @ts-expect-error `as` decides the kind
flow.add('a', bricks.jsonSelect.v7({ as: 'text' }, json)).value satisfies Output<'decimal'>
flow.add('a', bricks.jsonSelect.v7({ take: 'all' }, json)).value satisfies Output<'list'>
flow.add('a', bricks.jsonSelect.v7({ as: 'same' }, json)).value satisfies Output<'price'>
flow.add('a', bricks.jsonSelect.v7({ as: Math.random() > 0.5 ? 'text' : 'decimal' }, json)).value satisfies Output<'decimal'>
flow.add('a', bricks.csv.v6({}, { value: api.text })).value satisfies Output<'json'>
// @ts-expect-error a column is a number
flow.add('a', bricks.csv.v6({ column: 'rate' }, { value: api.text })).value satisfies Output<'json'>

bricks.formula.v3({ inputs: { a: 'decimal', b: 'text?' } }, { a: oracle.price, b: api.text })
// @ts-expect-error a declared input is required
bricks.formula.v3({ inputs: { a: 'decimal', b: 'text' } }, { a: oracle.price })
// @ts-expect-error a declared input has its declared kind
bricks.script.v3({ inputs: { a: 'decimal(USD)' } }, { a: api.body })
// @ts-expect-error an input that is not declared
bricks.script.v3({ inputs: {} }, { a: api.body })
// @ts-expect-error a script’s output has its declared kind
flow.add('a', bricks.script.v3({ inputs: {}, output: 'list<text>' })).value satisfies Output<'text'>
// @ts-expect-error `count` decides the inputs
bricks.merge.v1({ count: 3 }, { value1: api.body, value2: api.body })
bricks.merge.v1({ give: 'signal' }, { value1: trigger.run, value2: trigger.run })
const branch = flow.add('a', bricks.switch.v3({ cases: [{ name: 'low', when: '1' }] }, { value: oracle.price }))
branch.low satisfies Output<'signal'>
// @ts-expect-error the cases decide the outputs
branch.high

const event = flow.add('a', bricks.chainEvent.v4({ event: 'Transfer(uint256 amount)' }))
bricks.median.v1({}, { run: event.run, value: event.amount })
bricks.median.v1({}, { value: flow.add('a', bricks.jsonSelect.v7({ as: 'text' }, json), { disabled: true }).value })
bricks.median.v1({}, { value: flow.add('a', anyBrick('new-brick', 1)({ any: 1 }, { any: api.body })).any })

// An earlier version takes any settings, and its outputs fit every input.
bricks.median.v1({}, { value: flow.add('a', bricks.jsonSelect.v3({}, { json: flow.add('a', bricks.httpFetch.v3()).body })).value })

const price = { path: '$.price', as: 'decimal' } as const
const dated = flow.add('a', bricks.jsonSelect.v7({ confirmed: { value: price, time: { paths: ['$.at'], format: 's' } } }, json))
dated.value satisfies Output<'decimal'>
dated.time satisfies Output<'text'>
// @ts-expect-error a confirmed time is text
dated.time satisfies Output<'time'>
// @ts-expect-error a source without a time has no such output
flow.add('a', bricks.jsonSelect.v7({ confirmed: { value: price } }, json)).time
// @ts-expect-error a confirmed value is not JSON, although there is no column
flow.add('a', bricks.csv.v6({ confirmed: { value: price } }, { value: api.text })).value satisfies Output<'json'>
// @ts-expect-error the confirmed type decides the kind
flow.add('a', bricks.xml.v4({ confirmed: { value: { path: '$.a', as: 'text' } } }, { value: api.text })).value satisfies Output<'decimal'>
flow.add('a', bricks.csv.v6({ confirmed: { value: price, rows: { take: 'all' } } }, { value: api.text })).value satisfies Output<'list'>
// @ts-expect-error one row is no list
flow.add('a', bricks.csv.v6({ confirmed: { value: price, rows: { take: 'one' } } }, { value: api.text })).value satisfies Output<'list'>
// @ts-expect-error without a confirmation, the other settings decide
flow.add('a', bricks.jsonSelect.v7({ path: '$.a', as: 'text' }, json)).value satisfies Output<'decimal'>
declare const confirmed: Confirmed
const unknownSource = flow.add('a', bricks.csv.v6({ confirmed }, { value: api.text }))
unknownSource.value satisfies Output<'list'>
unknownSource.time satisfies Output<'text'>
