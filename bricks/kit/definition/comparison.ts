/** A comparison of an input with a fixed number, and the signal that a brick sends when it holds. */
export interface Comparison {
  operator: 'eq' | 'ne' | 'gt' | 'gte' | 'lt' | 'lte'
  amount: string
  signal: string
}

/** What a brick that branches on a value tests. `comparisons` is empty if the settings compare with no fixed number. */
export interface ValueTest {
  input: string
  comparisons: readonly Comparison[]
}
