import { expect, test } from 'vitest'
import { drawSource } from './draw-sources'

const value = { path: '$.rate', as: 'decimal' }
const time = { path: '$.date', format: 'iso' }

test.each([
  ['the time of an announced value, without the setting that it lacks', { value, time: { ...time, announced: true } }, { value, time }],
  ['no time if none was confirmed', { value }, { value }],
])('a reader of its own gets %s', (_, confirmed, expected) => {
  const configs = {}
  function add(brick, config) {
    configs[brick] = config
    return { id: brick, port: (port) => ({ node: brick, port }) }
  }
  drawSource(add, { node: 'start', port: 'run' }, { request: {}, format: 'json', confirmed, guards: {} })
  expect(configs['json-select']).toStrictEqual({ confirmed: expected })
})
