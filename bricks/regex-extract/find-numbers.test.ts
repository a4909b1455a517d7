import { expect, it } from 'vitest'
import { findNumbers } from './find-numbers'

it.each([
  ['Price: 3,482.24 USD', '3,482.24'],
  ['Temperature: -3.4 °C', '-3.4'],
  ['price=1.2e-7', '1.2e-7'],
  ['1 234,50 €', '1 234,50'],
  ['BTC2 price .5', '.5'],
  ['1\u202f234\u202f567,89 €', '1\u202f234\u202f567,89'],
  ['CHF 1’234.50', '1’234.50'],
  ['₹12,34,567.89', '12,34,567.89'],
  ['1.234.567,89 EUR', '1.234.567,89'],
  ['−40.0 °C (Wikipedia)', '−40.0'],
  ['Change –3.4', '–3.4'],
  ['Change: - 3.4 %', '- 3.4'],
  ['Loss: (1,234.50)', '(1,234.50)'],
  ['Loss ($1,234.50) in all', '($1,234.50)'],
  ['Balance 1,234.50-', '1,234.50-'],
  ['down -$3.40 today', '-$3.40'],
  ['0.000012 ETH', '0.000012'],
  ['inflation is 5.25%.', '5.25'],
  ['It costs 3482.', '3482'],
  ['supply: 1.2M', '1.2M'],
  ['supply: 1.2 million', '1.2 million'],
  ['mass 1.67 × 10−27 kg', '1.67 × 10−27'],
  ['3 ½ inches', '3 ½'],
  ['3.4C', '3.4'],
  ['EUR/USD 1.0823', '1.0823'],
  ['As of 2026-12-18T12:30:00Z: 3,482.24', '3,482.24'],
  ['On 18.12.2026, 12:30, v1.2.3, COVID-19, 3/4, 10-20: +7', '+7'],
  ['{"symbol":"ETHUSD","price":"3482.24"}', '3482.24'],
  ['ETH,3482.24,USD', '3482.24'],
])('in “%s” it is %s', (text, expected) => {
  expect(findNumbers(text).numbers).toEqual([expected])
})

it.each(['BTC2', '2026-12-18', '1.2.3', '1,2,3', 'Rs.500', '10^6', '1.2x10^-7', '0x1f4', 'a 2nd try', '٣٤٨٢', '3½'])(
  '“%s” holds no number by itself, and says what it does hold',
  (text) => {
    const { numbers, others } = findNumbers(text)
    expect(numbers).toEqual([])
    expect(others.length).toBeGreaterThan(0)
  },
)

it('finds each of several, in order', () => {
  expect(findNumbers('Bid 3,482.10, ask 3,482.24 (24h: -1.2 %)').numbers).toEqual(['3,482.10', '3,482.24', '24', '-1.2'])
})

it.each(['1 234 '.repeat(50_000), '1.'.repeat(100_000), '- '.repeat(100_000), '1,234 567'.repeat(30_000), '('.repeat(200_000)])(
  'takes time by the length of the text only: %.8s…',
  (text) => {
    // CPU time does not depend on the machine's load. Quadratic backtracking over these texts would take minutes.
    const before = process.cpuUsage()
    findNumbers(text)
    expect(process.cpuUsage(before).user / 1000).toBeLessThan(5000)
  },
)
