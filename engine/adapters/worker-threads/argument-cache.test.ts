import { expect, test } from 'vitest'
import { createArgumentPacker, createArgumentUnpacker } from './argument-cache'

const travel = <Value>(value: Value): Value => structuredClone(value)

test('what several calls share is sent once, and is one object on the other side', () => {
  const [pack, unpack] = [createArgumentPacker(), createArgumentUnpacker()]
  const shared = { run: { id: '0x1' }, bundle: 'x'.repeat(2_000) }
  const first = travel(pack([{ ...shared, worker: 1 }, [7]]))
  const second = travel(pack([{ ...shared, worker: 2 }]))
  expect(JSON.stringify(second).length).toBeLessThan(200)
  const [task, list] = unpack(first) as [typeof shared & { worker: number }, number[]]
  const [other] = unpack(second) as [typeof task]
  expect([task, list]).toEqual([{ ...shared, worker: 1 }, [7]])
  expect(other).toEqual({ ...shared, worker: 2 })
  expect(other.run).toBe(task.run)
})

test('after thousands of others a part is sent anew, and arrives whole', () => {
  const [pack, unpack] = [createArgumentPacker(), createArgumentUnpacker()]
  const early = { price: 1 }
  const text = 'y'.repeat(600)
  const send = (value: object) => unpack(travel(pack([value])))
  send({ early, text })
  for (let i = 0; i < 3_000; i++) expect(send({ one: { i }, text: `${i}${text}` })).toEqual([{ one: { i }, text: `${i}${text}` }])
  expect(send({ early, text })).toEqual([{ early, text }])
})

test.each([
  { others: 0, isSame: true },
  { others: 499, isSame: true },
  { others: 500, isSame: true },
  { others: 999, isSame: true },
  { others: 1_000, isSame: false },
])('a part that returns after every $others others stays one object: $isSame', ({ others, isSame }) => {
  const [pack, unpack] = [createArgumentPacker(), createArgumentUnpacker()]
  const send = (part: object) => (unpack(travel(pack([{ part }]))) as [{ part: object }])[0].part
  const terms = { committee: 4 }
  const first = send(terms)
  for (let round = 0; round < 4; round++) {
    for (let i = 0; i < others; i++) send({ i })
    const again = send(terms)
    expect(again).toEqual(terms)
    expect(again === first).toBe(isSame)
  }
})

test('a long text that every call has is sent once, however many others pass', () => {
  const [pack, unpack] = [createArgumentPacker(), createArgumentUnpacker()]
  const text = 'y'.repeat(600)
  unpack(pack([{ text }]))
  for (let i = 0; i < 3_000; i++) {
    const packed = travel(pack([{ text, run: { i } }]))
    expect(JSON.stringify(packed)).not.toContain(text)
    expect(unpack(packed)).toEqual([{ text, run: { i } }])
  }
})

test('an argument that returns as a field of another keeps its cached parts', () => {
  const [pack, unpack] = [createArgumentPacker(), createArgumentUnpacker()]
  const agreement = { set: [{ price: 1 }], nowMs: 7 }
  const [first] = unpack(travel(pack([agreement]))) as [typeof agreement]
  const [effect] = unpack(travel(pack([{ step: 'post', agreement }]))) as [{ agreement: typeof agreement }]
  expect(effect).toEqual({ step: 'post', agreement })
  expect(effect.agreement.set).toBe(first.set)
})
