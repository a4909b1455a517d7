import { expect, test } from 'vitest'
import brick from '.'

test.each([
  [200, { price: '1.5' }, 'application/json', '{"price":"1.5"}'],
  [400, '<script>', 'text/plain; charset=utf-8', '<script>'],
  [204, '{}', 'application/json', ''],
])('%i with %j', (status, given, contentType, body) => {
  expect(brick.effect?.answer?.of(brick.config.parse({ status }), { body: given })).toEqual({ status, contentType, body })
})
