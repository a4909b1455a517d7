/** A path of the app as a browser asks for it. Links and the router of Next.js do this by themselves. */
export const atBase = (path: string): string => `${process.env.__NEXT_ROUTER_BASEPATH ?? ''}${path}`
