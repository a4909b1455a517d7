import { expect, it } from 'vitest'
import { casesOf } from '../cases'
import { jsonLayout } from '../reply/json-layout'
import { textLayout } from '../reply/text-layout'
import { timestampsIn } from '../reply/timestamps'

/** The bodies of each case of a corruption, for a workflow that reads the last field with `pattern` and all lists. */
function corrupt(corruption, pattern, ...bodies) {
  const replies = bodies.map((body, index) => {
    const layout = jsonLayout(body) ?? textLayout(body)
    const all = layout.fields.filter((field) => field.pattern === pattern)
    const times = timestampsIn(layout.fields, Date.UTC(2026, 10, 22))
    return { key: String(index), body, layout, fields: [{ all, picked: all.slice(-1) }], lists: layout.lists, times }
  })
  const requests = replies.map(({ key, body }) => ({ key, result: { status: 200, body } }))
  const cases = casesOf({ source: { isPaged: bodies.length > 1, requests }, replies, readers: [], levels: [] })
  return cases.filter((each) => each.corruption === corruption).map((each) => [...each.bodies().values()].join(' '))
}

const CSV = 'day,mm,note\n2026-11-19,1.5,a\n2026-11-20,2.25,b'
const csv = (...rows) => ['day,mm,note', '2026-11-19,1.5,a', ...rows].join('\n')
const XML = '<r count="2"><i k="a" v="1.5"/><i k="b" v="2"/></r>'
const PAGES = ['{"total":4,"more":true,"r":[{"v":1},{"v":2}]}', '{"total":4,"more":false,"r":[{"v":3},{"v":4}]}']

it.each([
  ['fill value', [csv('2026-11-20,-999,b')]],
  ['decimal mark', [csv('2026-11-20,"2,25",b'), 'day,mm,note\n2026-11-19,"1,5",a\n2026-11-20,"2,25",b']],
  ['wrong row width', [csv('2.25,b'), csv('2026-11-20,1,2.25,b')]],
  ['total row', [`${CSV}\nTotal,3.75,b`]],
  ['stopped series', ['day,mm,note\n2026-10-29,1.5,a\n2026-10-30,2.25,b\n2026-11-20,N/A,b']],
])('injects “%s” into CSV', (corruption, expected) => expect(corrupt(corruption, 'column 2', CSV)).toEqual(expected))

it.each([
  ['decimal mark', '<r count="2"><i k="a" v="1,5"/><i k="b" v="2"/></r>'],
  ['total row', '<r count="2"><i k="a" v="1.5"/><i k="b" v="2"/><i k="Total" v="3.5"/></r>'],
  ['count below total', '<r count="2"><i k="a" v="1.5"/></r>'],
  ['truncated', '<r count="2"><IsTruncated>true</IsTruncated><i k="a" v="1.5"/></r>'],
])('injects “%s” into XML', (corruption, expected) => expect(corrupt(corruption, 'i/@v', XML)).toEqual([expected]))

it.each([
  ['item on two pages', '{"total":4,"more":false,"r":[{"v":2},{"v":4}]}'],
  ['page skipped', `${PAGES[1]} {"total":4,"more":false,"r":[]}`],
  ['count below total', '{"total":4,"more":false,"r":[{"v":3}]}'],
  ['truncated', '{"total":4,"more":true,"r":[{"v":3}]}'],
])('injects “%s” into pages', (corruption, expected) => expect(corrupt(corruption, '$.r[*].v', ...PAGES)).toEqual([expected]))
