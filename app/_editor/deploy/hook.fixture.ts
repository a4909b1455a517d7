import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'

/** Returns what a hook returns on its first render. */
export function firstResultOf<Result>(useResult: () => Result): Result | undefined {
  let result: Result | undefined
  function Probe() {
    result = useResult()
    return null
  }
  renderToStaticMarkup(createElement(Probe))
  return result
}
