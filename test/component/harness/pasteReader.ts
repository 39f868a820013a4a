/** What the paste fuzzer runs in the page. The reader needs a browser's HTML parser. */
export { readHtml } from '../../../client/editor/paste/readHtml.ts'
export { readPastedText } from '../../../client/editor/paste/readPastedText.ts'
export { visibleHtml } from '../../harness/visibleHtml.ts'
