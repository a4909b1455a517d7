import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import type { Brick } from '../../../bricks/kit'
import { catalogueOf } from '../compile/catalogue'
import { compile } from '../compile/compile'
import { listDiscardedState } from '../upgrade/discarded-state'
import { earlierBundle, earlierGraph, todaysBundle } from './earlier-bundles.fixture'
import { isHeld, migrateBundle } from './migrate-bundle'

const catalogue = catalogueOf(bricks)
const errorsOf = (name) =>
  compile(earlierGraph(name), catalogue).diagnostics.flatMap(({ severity, code, node }) => (severity === 'error' ? `${node} ${code}` : []))

/** The catalogue of a later release, which has raised the version of one brick. */
const withNextVersion = (id: string, change: Partial<Brick>) =>
  catalogueOf(bricks.map((brick) => (brick.id === id ? { ...brick, version: brick.version + 1, ...change } : brick)))
const same = ({ settings }) => ({ verdict: 'same', settings }) as const

test('a migrated bundle has today’s versions, and keeps what the owner signed', () => {
  const signed = earlierBundle('quoted weights')
  const { id, digest, text, content, migration } = migrateBundle(signed, catalogue)
  expect({ id, digest, text }).toEqual({ id: signed.id, digest: signed.digest, text: signed.text })
  expect(content).toMatchObject({ permissions: signed.content.permissions, limits: signed.content.limits })
  expect(content.plan.steps.filter(({ brick, version }) => !catalogue.has(`${brick}@${version}`))).toEqual([])
  expect(migration).toEqual({ signed: signed.content, changes: [], holds: [] })
})

test('a bundle with today’s versions is not migrated', () => {
  const bundle = todaysBundle('id in a call')
  expect(migrateBundle(bundle, catalogue)).toBe(bundle)
})

test('a value that was misread holds the bundle, and the upgrade has the entered numbers', () => {
  expect(isHeld(migrateBundle(earlierBundle('weights'), catalogue))).toBe(true)
  expect(todaysBundle('weights').content.types['write-weights.value']).not.toContain('time')
})

test('a correction before a call holds the bundle and is an error in its workflow, and one before a message is neither', () => {
  const [call, message] = [earlierBundle('id in a call'), earlierBundle('id in a message')].map((one) => migrateBundle(one, catalogue))
  expect(call.migration.holds).toEqual([expect.stringMatching(/^JSON select “id”: /)])
  expect(errorsOf('id in a call')).toEqual(['id brick_changed'])
  expect(message.migration).toMatchObject({ holds: [], changes: [{ node: 'id', title: 'JSON select' }] })
  expect(errorsOf('id in a message')).toEqual([])
})

test('an upgrade that may respell the ids of Dedupe discards its state', () => {
  const running = { content: migrateBundle(earlierBundle('id in a call'), catalogue).content, calls: ['write'] }
  const next = { content: todaysBundle('id in a call').content, calls: ['write'] }
  const discarded = (was, now) => listDiscardedState(was, now, catalogue, { isChangeover: false })
  expect(discarded(running, next)).toMatchObject([{ step: { id: 'dedupe' }, cause: 'input', calls: ['write'] }])
  expect([discarded(running, running), discarded(next, next)]).toEqual([[], []])
})

test.each<[string, Partial<Brick>, RegExp]>([
  ['has no migration', { migrate: undefined }, /may mean something else/],
  ['needs another host', { migrate: same, permissions: () => ({ hosts: ['other.example'] }) }, /the host other\.example/],
  ['needs a secret', { migrate: same, permissions: () => ({ secrets: ['KEY'] }) }, /the secret KEY/],
  ['has lost a wired output', { migrate: same, outputs: {} }, /no longer has/],
  ['refuses its settings', { migrate: ({ settings }) => same({ settings: { ...settings, path: 1 } }) }, /“path”/],
])('a bundle is held if its brick %s', (_, change, reason) => {
  const { migration } = migrateBundle(todaysBundle('id in a message'), withNextVersion('json-select', change))
  expect(migration.holds.join(' ')).toMatch(reason)
})
