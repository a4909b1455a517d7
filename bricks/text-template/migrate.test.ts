import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

it.each([
  [1, 'json', '\\{{ {{ v }}', '\\{{ {{v:canonical}}', 'same'],
  [1, 'decimal', '{{ v }}', '{{ v }}', 'same'],
  [1, 'json?', '{{v}}', '{{v}}', 'corrected'],
  [2, 'list<time>', '{{v}}', '{{v:json}}', 'same'],
  [3, 'list<time>', '{{v}}', '{{v}}', 'same'],
  [3, 'json', '{{v}}', '{{v}}', 'corrected'],
  [3, 'record{id:text}', '{{v}}', '{{v}}', 'corrected'],
  [3, 'list<record{id:text}>', '{{v:json}}', '{{v:json}}', 'corrected'],
  [1, 'record{id:text}', '{{v}}', '{{v:canonical}}', 'same'],
  [3, 'json', '{{v:canonical}}', '{{v:canonical}}', 'same'],
])('version %i with a %s turns %s into %s, which is %s', (version, type, stored, template, verdict) => {
  expect(migrate(storedAt(version, { template: stored, inputs: { v: type } }))).toMatchObject({ verdict, settings: { template } })
})
