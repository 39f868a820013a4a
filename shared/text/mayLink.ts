/** What a link may go to (RULES T7). */
const ALLOWED = /^(?:https?:|mailto:|tel:)/iu

/** A summary's link from a figure to its reports. It has no host, and is left out of rendered documents. */
export const isFigureLink = (address: string): boolean => /^\/plan\/[\w-]{22}\/progress#/u.test(address)

/** Whether an address may appear in the text as a link at all. */
export const mayLink = (address: string): boolean => ALLOWED.test(address) || isFigureLink(address)
