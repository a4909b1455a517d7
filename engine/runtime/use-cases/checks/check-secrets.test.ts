import { expect, test } from 'vitest'
import { hashCiphertexts } from '../../../protocol/sealing/ciphertexts'
import { catalogue, word } from '../../member/fake-deps.fixture'
import { bundleOf, feedGraph, termsOf } from '../../testing/installation.fixture'
import { checkOperators } from './check-operators'
import { resolveSeals } from './check-secrets'

const deployment = word('deployment')
const bundle = bundleOf(feedGraph('https://api.example.com/{secret:KEY}'))
const operatorOf = (digit: string) => ({ name: `Node ${digit}`, address: `0x${digit.repeat(40)}` as const })
const [current, next] = [operatorOf('1'), operatorOf('2')]
const hosts = ['api.example.com']
const ciphertexts = { name: 'KEY', boundTo: null, recipients: [{ operator: current.address, ciphertext: word('ciphertext') }] }
const hash = hashCiphertexts(deployment, { hosts }, ciphertexts)
const termsWith = (operator) => ({ ...termsOf(bundle, 1), committee: { operators: [operator] }, sealed: [{ name: 'KEY', hosts, hash }] })

const resolve = (given, stored, operator = current) =>
  resolveSeals({ catalogue, store: { ciphertexts: async () => stored } }, { deployment, bundle, terms: termsWith(operator) }, given)

test('a version’s ciphertexts come with it or are stored, and must be the signed ones for its operators', async () => {
  expect(await resolve([ciphertexts], [])).toEqual([{ hash, ciphertexts }])
  expect(await resolve([], [ciphertexts])).toEqual([{ hash, ciphertexts }])
  await expect(resolve([], [])).rejects.toThrow('this installation does not have the ciphertexts')
  await expect(resolve([], [ciphertexts], next)).rejects.toThrow('the operators have changed')
  await expect(resolve([{ ...ciphertexts, recipients: [] }], [ciphertexts])).rejects.toThrow('not those that the signed terms name')
})

test('only the seals that may be lost need no ciphertexts', async () => {
  const terms = termsWith(current)
  const resolveLost = (mayBeLost) =>
    resolveSeals({ catalogue, store: { ciphertexts: async () => [] } }, { deployment, bundle, terms, mayBeLost })
  expect(await resolveLost(terms.sealed)).toEqual([])
  await expect(resolveLost([{ name: 'KEY', hosts, hash: word('another seal') }])).rejects.toThrow('does not have the ciphertexts')
})

test('a node that lacks a secret and one that is too old count together', async () => {
  const owner = word('owner')
  const operators = ['1', '2', '3', '4'].map(operatorOf)
  const terms = { ...termsOf(bundle, 4), committee: { operators } }
  const bricks = Object.fromEntries(bundle.content.plan.steps.map(({ brick, version }) => [brick, [version]]))
  const check = (outdated: number, keyless: number) => {
    const aboutOf = (at: number) => ({
      bricks,
      chains: ['eip155:31337'],
      owners: 'any',
      secrets: at === keyless ? [] : [{ owner, name: 'KEY', hosts }],
      program: at === outdated ? '0.5.0' : '1.0.0',
    })
    const listOperators = async () => operators.map((one, at) => ({ ...one, about: aboutOf(at) }))
    const store = { deploymentsOnOperators: async () => [] }
    const deps = { catalogue, store, listOperators, clock: { nowMs: () => 0 } }
    return checkOperators(deps, { content: bundle.content, owner, deployment }, terms)
  }
  await expect(check(0, 0)).resolves.toBeUndefined()
  await expect(check(0, 1)).rejects.toThrow(/^2 of 4 .* Node 1 lacks an upgrade .*\. Node 2 lacks the secret KEY\.$/)
})
