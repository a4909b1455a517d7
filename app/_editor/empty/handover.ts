// A page without an empty canvas opens a guide in a new editor. A URL may be private and is requested at once, so it travels in the tab’s
// storage and not in a link.

/** The guides that the empty canvas can open with: a list to pay, a source to confirm, or the first question of the steps. */
type Guide = 'pay-list' | 'source' | 'steps'

const keyOf = (guide: Guide) => `phat.${guide}`

/** Asks the next empty canvas of this tab to open a guide, with a URL or an address. @throws if the browser refuses storage. */
export const requestGuide = (guide: Guide, text = ''): void => sessionStorage.setItem(keyOf(guide), text)

/** Returns the request’s text, which may be empty, and forgets it. Returns undefined if the guide was not requested. */
export function takeGuideRequest(guide: Guide): string | undefined {
  try {
    const text = sessionStorage.getItem(keyOf(guide)) ?? undefined
    sessionStorage.removeItem(keyOf(guide))
    return text
  } catch {
    // Without storage, nothing can have been requested.
    return undefined
  }
}
