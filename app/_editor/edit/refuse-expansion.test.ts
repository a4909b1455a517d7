import { expect, it } from 'vitest'
import { emptyGraph } from '@/engine/core'
import { fileOf, nodeOf } from '../custom/library/custom-brick.fixture'
import { refuseExpansion } from './refuse-expansion'

it('refuses a custom brick that contains itself', () =>
  expect(refuseExpansion(fileOf({ nodes: [nodeOf('again', 'custom:test')] }))).toMatch(/contains itself/))

it('accepts a plain graph, and a custom brick that merely does not compile', () => {
  expect(refuseExpansion(emptyGraph())).toBeUndefined()
  expect(refuseExpansion(fileOf({ nodes: [nodeOf('fetch', 'http-fetch', { url: 5 })] }))).toBeUndefined()
})
