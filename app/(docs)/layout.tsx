// The docs have the layout of the other pages, but not their loading.tsx. A page that is streamed behind a placeholder cannot set the status
// 404, and arrives too late for the browser to scroll to an anchor.
export { default } from '../(pages)/layout'
