import { expect, it } from 'vitest'
import { proposeSource } from '..'

it.each([
  ['27.9<a href="#fn4">4</a>', '27.9', undefined],
  ['1.08<small>5</small>', '1.085', ['small']],
  ['1.62<sup>9</sup>', '1.62', ['(raised)']],
])('the cell %s is read as %s, and its markup is recorded', (cell, value, digitsIn) => {
  const page = `<html><table><tr><th>Name</th><th>Price</th></tr><tr><td>Gold</td><td>${cell}</td></tr></table></html>`
  const { result, confirmed } = proposeSource(page, {}, { nowMs: Date.UTC(2027, 0, 3) })
  expect([result?.value, confirmed?.html?.digitsIn]).toEqual([value, digitsIn])
})
