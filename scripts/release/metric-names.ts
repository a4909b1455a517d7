/** Returns the names of the product’s own metrics that a process serves. */
export async function readMetricNames(origin: string, token: string): Promise<string[]> {
  const response = await fetch(`${origin}/metrics`, { headers: { authorization: `Bearer ${token}` } })
  if (!response.ok) throw new Error(`${origin}/metrics responded with ${response.status}.`)
  return [...(await response.text()).matchAll(/^# TYPE (phat_\w+)/gm)].flatMap(([, name]) => name ?? []).sort()
}

/** Finds the address of a node’s metrics in the output of `phat node start --monitor 0`. */
export function monitorUrlIn(output: string): string {
  const url = /\/metrics at (http:\S+:\d+)/.exec(output)?.[1]
  if (url === undefined) throw new Error(`The node did not print the address of its metrics:\n${output}`)
  return url
}
