import type { Metadata, Viewport } from 'next'
import type { ReactNode } from 'react'
import { UserCorner } from './_features/team/user-corner'
import { ShortAddressGate } from './_features/wallet/short-address/short-address'
import { withBasePath } from './_ui/base-path'
import { fontVariables } from './_ui/fonts'
import { Providers } from './_ui/layout/providers'
import { SkipLink } from './_ui/layout/skip-link'
import { uiTexts } from './_ui/texts'
import './globals.css'

export const metadata: Metadata = {
  title: { default: uiTexts.brand, template: `%s · ${uiTexts.brand}` },
  description: uiTexts.tagline,
  applicationName: uiTexts.brand,
  icons: { icon: { url: withBasePath('/icon.svg'), type: 'image/svg+xml' } },
}

export const viewport: Viewport = {
  colorScheme: 'light dark',
}

export default function RootLayout({ children }: { children: ReactNode }) {
  return (
    <html lang="en" className={fontVariables} suppressHydrationWarning>
      <body>
        <SkipLink />
        <Providers account={<UserCorner />}>
          <ShortAddressGate>{children}</ShortAddressGate>
        </Providers>
      </body>
    </html>
  )
}
