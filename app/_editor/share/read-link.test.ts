import { expect, test } from 'vitest'
import { readLink } from './read-link'

const template = (query, path) => ({ kind: 'template', slug: 'price', query, path })

test.each([
  ['/base/templates/price/?pair=A', template('pair=A', '/templates/price?pair=A')],
  ['/w/new?template=price&form=a&live=1', template('a', '/w/new?template=price&form=a')],
  ['/login?next=/templates/price', template('', '/templates/price')],
  ['/login?next=templates/price', undefined],
  ['/templates/Not_a_slug', undefined],
  ['/s', { kind: 'payload', payload: '' }],
  ...['/link', '/w/a', '/deployments/a', '/runs/a', '/approve/a', '/status/a'].map((path) => [path, { kind: 'other', host: 'a.example' }]),
  ['/v1/ticker', undefined],
])('the link %s is read by the end of its path', (path, link) => {
  expect(readLink(` https://a.example${path} `)).toEqual(link)
})
