// The way from a level's accident to the section of the book that teaches it. Only the site's own
// pages have the table; see publish/site/ending.go.

/**
 * @param {HTMLAnchorElement} link is hidden without such a section
 * @param {string | undefined} scene as LESSON/SCENE
 * @param {string} language
 */
export function showTaught(link, scene, language) {
  const { taught, root, build } = document.documentElement.dataset;
  const section = scene && build && taught && JSON.parse(taught)[language]?.[scene];
  link.hidden = !section;
  if (!section || link.textContent === section.title) return;
  link.textContent = section.title;
  link.href = `${root}${language}/${section.address}`;
}
