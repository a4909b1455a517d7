// Behind a call, so that the minifier draws no conclusions from a text that is replaced after the build.
const base = decodeURI(process.env.__NEXT_ROUTER_BASEPATH ?? '')

/** A path of the app as a browser asks for it: after `BASE_PATH`. Links and the router of Next.js do this by themselves. */
export const atBase = (path: string): string => `${base}${path}`
