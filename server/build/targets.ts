/** The oldest browsers the build is for. Chrome 109 and Firefox 115 are the last versions for Windows 7. */
export const BROWSER_TARGETS = { chrome: '109', firefox: '115', safari: '16.4', ios: '16.4' } as const
