import { expect, it } from 'vitest'
import { type builderOf, withField } from './builder.fixture'

const operatorOf = ({ graph }: ReturnType<typeof builderOf>) => graph().nodes.find(({ id }) => id === 'condition')?.config.operator
const withText = () => withField().set('json-select', 'as', 'text')

it('gives a Condition on text “equals”, however it gets its wire', () => {
  expect(operatorOf(withText().add('condition'))).toBe('eq')
  expect(operatorOf(withText().drop('condition').wire('json-select.value', 'condition.left'))).toBe('eq')
})

it('follows a type that becomes known later, and hides the input that “is true” ignores', () => {
  const builder = withField().add('condition').set('json-select', 'as', 'bool')
  expect(operatorOf(builder)).toBe('is_true')
  expect(builder.state().compiled.views.condition?.inputs).not.toHaveProperty('right')
  expect(operatorOf(builder.set('json-select', 'as', 'text'))).toBe('eq')
})

it('keeps an operator that the user has chosen, or has entered a number for', () => {
  expect(operatorOf(withText().add('condition', { operator: 'lt' }))).toBe('lt')
  expect(operatorOf(withField().add('condition', { right: '50' }).set('json-select', 'as', 'text'))).toBeUndefined()
})
