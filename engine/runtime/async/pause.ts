/** A pause that can be ended early. */
export interface Pause {
  /** Ends the pause under way, or the next one at once. */
  end(): void
  /** Resolves after a time, or once it is ended. */
  take(ms: number): Promise<void>
}

/** Makes a pause that one loop takes again and again. */
export function createPause(): Pause {
  let isEnded = false
  let resume = () => {}
  return {
    end() {
      isEnded = true
      resume()
    },
    async take(ms) {
      if (!isEnded)
        await new Promise<void>((resolve) => {
          const timer = setTimeout(resolve, Math.min(ms, 2 ** 31 - 1))
          resume = () => {
            clearTimeout(timer)
            resolve()
          }
        })
      isEnded = false
    },
  }
}
