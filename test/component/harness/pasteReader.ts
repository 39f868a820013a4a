/** What the paste fuzzer runs in the page. The reader needs a browser's HTML parser. */
export { readHtml } from '../../../client/editor/paste/readHtml.ts'
export { readText } from '../../../client/editor/paste/readText.ts'
export { visibleHtml } from '../../harness/visibleHtml.ts'
