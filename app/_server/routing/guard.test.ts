import { describe, expect, test } from 'vitest'
import { Refusal } from '../http/problem'
import { guard } from './guard'

const TOKEN = 'a-long-enough-token'

function codeOf(headers: Record<string, string>, { method = 'GET', path = '/api/v1/workflows', token = '' } = {}): string {
  try {
    guard({ method, path, headers: new Headers(headers) }, token)
    return 'served'
  } catch (error) {
    if (error instanceof Refusal) return error.code
    throw error
  }
}

describe('without a token', () => {
  test.each(['127.0.0.1:3000', 'localhost', 'localhost:80', '[::1]:3000'])('%s is served', (host) =>
    expect(codeOf({ host })).toBe('served'),
  )

  test.each(['evil.example', 'localhost.evil.example:3000', '127.0.0.1.nip.io', '192.168.1.4:3000', '', 'localhost@evil.example'])(
    'a name that may have been rebound to this machine is refused: %s',
    (host) => expect(codeOf({ host })).toBe('host_refused'),
  )
})

describe('a page of another site', () => {
  const host = '127.0.0.1:3000'
  test('can read a status page’s routes, and no others', () => {
    const headers = { host, origin: 'https://consumer.example', 'sec-fetch-site': 'cross-site' }
    expect(codeOf(headers, { path: '/api/v1/status/abc/badge' })).toBe('served')
    expect(codeOf(headers, { path: '/api/v1/status/abc', method: 'POST' })).toBe('origin_refused')
    expect(codeOf(headers, { path: '/api/v1/deployments/abc/status-page' })).toBe('origin_refused')
  })

  test('cannot write', () => {
    expect(codeOf({ host, origin: 'https://evil.example' }, { method: 'POST' })).toBe('origin_refused')
    expect(codeOf({ host, origin: 'null' }, { method: 'POST' })).toBe('origin_refused')
    expect(codeOf({ host, 'sec-fetch-site': 'cross-site' }, { method: 'POST' })).toBe('origin_refused')
  })
  test('cannot write from another port of this machine', () => {
    expect(codeOf({ host, origin: 'http://127.0.0.1:8080' }, { method: 'POST' })).toBe('origin_refused')
  })
  test('cannot call the API', () => expect(codeOf({ host, 'sec-fetch-site': 'cross-site' })).toBe('origin_refused'))
  test('may link to a page', () => expect(codeOf({ host, 'sec-fetch-site': 'cross-site' }, { path: '/w/abc' })).toBe('served'))
})

test('our own pages and programs may write', () => {
  const host = '127.0.0.1:3000'
  expect(codeOf({ host, origin: 'http://127.0.0.1:3000', 'sec-fetch-site': 'same-origin' }, { method: 'POST' })).toBe('served')
  expect(codeOf({ host }, { method: 'POST' })).toBe('served')
})

test('with a token any name is served, and still no other site', () => {
  const host = 'phat.example'
  expect(codeOf({ host }, { token: TOKEN })).toBe('served')
  expect(codeOf({ host, origin: 'https://evil.example' }, { token: TOKEN, method: 'POST' })).toBe('origin_refused')
})
