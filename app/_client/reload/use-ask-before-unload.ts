import { useEffect } from 'react'

/** Has the browser ask before it reloads or closes the page, while the page holds something that is not stored. */
export function useAskBeforeUnload(hasUnstoredWork: boolean): void {
  useEffect(() => {
    if (!hasUnstoredWork) return
    const ask = (event: BeforeUnloadEvent) => event.preventDefault()
    addEventListener('beforeunload', ask)
    return () => removeEventListener('beforeunload', ask)
  }, [hasUnstoredWork])
}
