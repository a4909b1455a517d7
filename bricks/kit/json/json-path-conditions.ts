import { type JSONValue, jsonpath } from 'json-p3'

const { FilterQuery, FunctionExtension, InfixExpression, LogicalExpression, PrefixExpression, RelativeQuery } = jsonpath.expressions
const { FilterSelector, IndexSelector, NameSelector } = jsonpath.selectors

type Filter = jsonpath.selectors.FilterSelector
type Expression = jsonpath.expressions.FilterExpression
type Query = jsonpath.expressions.FilterQuery

/** Returns the filters among the selectors of a query’s segment. */
export const filtersIn = ({ selectors }: { selectors: readonly unknown[] }): Filter[] =>
  selectors.filter((each) => each instanceof FilterSelector)

/** Returns the comparisons, existence tests and function calls of a condition, each with the result that helps it to be `wanted`. */
export function testsIn(expression: Expression, wanted: boolean): { test: Expression; wanted: boolean }[] {
  if (expression instanceof PrefixExpression) return testsIn(expression.right, !wanted)
  const isLogical = expression instanceof InfixExpression && expression.logical
  return isLogical ? [expression.left, expression.right].flatMap((side) => testsIn(side, wanted)) : [{ test: expression, wanted }]
}

/** Returns the queries of an expression, without those in their own filters. */
export function queriesIn(test: Expression): Query[] {
  if (test instanceof PrefixExpression) return queriesIn(test.right)
  if (test instanceof InfixExpression) return [test.left, test.right].flatMap(queriesIn)
  if (test instanceof FunctionExtension) return test.args.flatMap(queriesIn)
  return test instanceof FilterQuery ? [test] : []
}

/** Evaluates a condition in three-valued logic, in which undefined is an unknown result. */
export function decide(expression: Expression, resultOf: (test: Expression) => boolean | undefined): boolean | undefined {
  if (expression instanceof PrefixExpression) {
    const inner = decide(expression.right, resultOf)
    return inner === undefined ? undefined : !inner
  }
  if (!(expression instanceof InfixExpression && expression.logical)) return resultOf(expression)
  const sides = [expression.left, expression.right].map((side) => decide(side, resultOf))
  const decisive = expression.operator === '||'
  return sides.includes(decisive) ? decisive : sides.includes(undefined) ? undefined : !decisive
}

/** Returns the result of a test for an item in an otherwise empty document. */
export const resultFor = (item: JSONValue, test: Expression, { environment }: Filter): boolean =>
  new LogicalExpression(test.token, test).evaluate({ environment, currentValue: item, rootValue: {} })

/** Whether a test reads this field of an item, or a part of it. */
export const readsField = (test: Expression, name: string): boolean =>
  queriesIn(test).some((query) => `${nameOf(query)}.`.startsWith(`${name}.`))

/** Whether a test reads the document outside the item. */
export const readsRoot = (test: Expression): boolean =>
  queriesIn(test).some(
    (query) =>
      !(query instanceof RelativeQuery) || query.path.segments.flatMap(filtersIn).some((inner) => readsRoot(inner.expression.expression)),
  )

/** Returns the names and indices with which a query on an item starts. For `@.flags[*]`, that is `flags`. */
export function keysOf(query: Query): (string | number)[] {
  const keys: (string | number)[] = []
  for (const segment of query instanceof RelativeQuery ? query.path.segments : []) {
    const [only, other] = segment.selectors
    const key = only instanceof NameSelector ? only.name : only instanceof IndexSelector ? only.index : undefined
    if (key === undefined || other || segment.toString().startsWith('..')) break
    keys.push(key)
  }
  return keys
}

/** Returns the last fields that a query names beyond its leading keys, such as `flags[*].cancelled`. No run can check for them. */
export function innerNamesOf(query: Query): string[] {
  const { length } = keysOf(query)
  if (length === 0) return []
  const named = query.path.segments.slice(length).map(({ selectors }) => selectors.filter((each) => each instanceof NameSelector))
  return (named.findLast((names) => names.length > 0) ?? []).map(({ name }) => `${nameOf(query)}[*].${name}`)
}

/** The item itself has no name, and is never absent. */
export const nameOf = (query: Query): string => (query.path.segments.length === 0 ? '' : keysOf(query).join('.') || query.toString())
