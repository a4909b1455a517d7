'use client'
// The Polkadot{.js} extension names the requesting site by `port.sender.url`. That is the URL with which the document was loaded, whatever
// the router has done since. So a page that was loaded with a long or private address loads `/open`, whose router then returns to it.

import { useRouter } from 'next/navigation'
import { type ReactNode, useEffect, useState } from 'react'
import { withBasePath } from '@/app/_ui/base-path'
import { carriesContent } from './carries-content'

/** The address that `/open` returns to. It stays stored until the router has got there. */
const RETURN_KEY = 'phat.open'

/** Stores the page’s address for `/open`, and returns whether the page should go there. */
function prepareDetour(): boolean {
  const address = `${location.pathname.slice(withBasePath('').length)}${location.search}${location.hash}`
  const hasWallet = Object.keys(window.injectedWeb3 ?? {}).length > 0
  if (!hasWallet || !carriesContent(address)) return false
  try {
    // The router has fallen back to a full load of this address. Another detour would never end.
    if (sessionStorage.getItem(RETURN_KEY) === address) {
      sessionStorage.removeItem(RETURN_KEY)
      return false
    }
    sessionStorage.setItem(RETURN_KEY, address)
    return true
  } catch {
    // Without storage, the page still works at its long address.
    return false
  }
}

/** Wraps every page. If the browser has a Polkadot wallet, it makes sure that the document was loaded with a short address. */
export function ShortAddressGate({ children }: { children: ReactNode }) {
  const [isLeaving, setLeaving] = useState(false)
  useEffect(() => {
    if (!prepareDetour()) return
    setLeaving(true)
    location.replace(withBasePath('/open'))
  }, [])
  return isLeaving ? null : children
}

/** The page `/open`, which returns to the address that the tab came from, without loading a new document. */
export function ReturnToAddress() {
  const router = useRouter()
  useEffect(() => {
    const address = sessionStorage.getItem(RETURN_KEY)
    router.replace(address ?? '/')
    return () => {
      if (location.pathname !== withBasePath('/open')) sessionStorage.removeItem(RETURN_KEY)
    }
  }, [router])
  return null
}
