//! Collects the pages of all languages, and writes the data files that they fetch.

use std::{fs, path::Path};

use anyhow::{Context as _, Result, ensure};
use slotscope_tutorial::{CourseEntry, Lang, Lesson, answer};

use crate::{
    Site, StaticPage, answers,
    document::{self, Document},
    guides, highlight, lessons, live, not_found, reference, search, sitemap,
};

/// What to build, and where.
#[derive(Debug)]
pub struct Options<'a> {
    /// The repository's `tutorial` folder.
    pub tutorial_dir: &'a Path,
    /// The top of the site.
    pub dist: &'a Path,
    /// The build's folder.
    pub files: &'a Path,
    /// Where the site will be published, with a trailing slash. Adds canonical links, the sitemap and preview cards.
    pub public_url: Option<&'a str>,
    /// Whether an answer with an error is left out, instead of failing the build.
    pub is_draft: bool,
}

/// The rendered pages.
#[derive(Debug, Default)]
pub struct Output {
    /// The file name and HTML of each, with [`crate::BUILD_PLACEHOLDER`] still in it.
    pub documents: Vec<(String, String)>,
}

/// Renders the site.
///
/// # Errors
/// A source file is wrong, or a file cannot be written.
pub fn build(options: &Options<'_>) -> Result<Output> {
    let (mut output, public_url) = (Output::default(), options.public_url);
    let samples = highlight::samples(&options.tutorial_dir.join("samples"))?;
    for lang in Lang::ALL {
        let (answers, errors) = answer::load_each(&options.tutorial_dir.join("answers"), lang);
        for error in &errors {
            eprintln!("{error}");
        }
        ensure!(errors.is_empty() || options.is_draft, "an answer has an error");
        let mut site = Site::load(options.tutorial_dir, lang, answers)?;
        let screens = site.lessons.iter_mut().flat_map(|lesson| &mut lesson.screens);
        for code in screens.filter_map(|screen| screen.code.as_mut()) {
            code.samples.clone_from(&samples);
        }
        write_data(&site, options.files)?;
        let pages = pages(&site)?;
        for page in &pages {
            let document =
                Document { site: &site, page, links: site.links(&page.path), public_url };
            output
                .documents
                .push((format!("{}/{}index.html", lang.id(), page.path), document.render()));
        }
        #[cfg(feature = "cards")]
        if public_url.is_some() {
            write_cards(&site, &pages, options.dist)?;
        }
        if lang == Lang::FIRST {
            let links = site.links_from(document::TOP.into());
            let page = &live::start_page(&site, &links)?;
            output.documents.push((
                "index.html".into(),
                Document { site: &site, page, links, public_url }.render(),
            ));
            output.documents.push(("404.html".into(), document::not_found(&site, public_url)));
            if let Some(url) = public_url {
                let paths: Vec<_> =
                    pages.iter().filter(|it| it.is_indexed()).map(|it| it.path.clone()).collect();
                sitemap::write(options.dist, url, &paths)?;
            }
        }
    }
    Ok(output)
}

fn pages(site: &Site) -> Result<Vec<StaticPage>> {
    let mut all = vec![not_found::page(site)];
    for pages in [live::pages, lessons::pages, answers::pages, reference::pages, guides::pages] {
        all.extend(pages(site)?);
    }
    Ok(all)
}

/// Lessons and answers are parsed here, so the live page needs no Markdown parser.
fn write_data(site: &Site, files: &Path) -> Result<()> {
    let lang = site.lang.id();
    let file = |name: &str| files.join(format!("{name}.{lang}"));
    for lesson in site.lessons.iter().chain(&site.start_story) {
        write(&file(&format!("lessons/{}", lesson.id)), postcard::to_allocvec(lesson)?)?;
    }
    let map: Vec<CourseEntry> = site.lessons.iter().map(Lesson::entry).collect();
    write(&file("lessons/map"), postcard::to_allocvec(&map)?)?;
    write(&file("lessons/situations"), postcard::to_allocvec(&site.situations)?)?;
    for run in site.answers.iter().flat_map(|answer| &answer.runs) {
        write(&file(&format!("answers/{}", run.id)), postcard::to_allocvec(run)?)?;
    }
    write(&files.join(format!("search/{lang}.json")), search::index(site)?)
}

#[cfg(feature = "cards")]
fn write_cards(site: &Site, pages: &[StaticPage], dist: &Path) -> Result<()> {
    let renderer = crate::cards::CardRenderer::new()?;
    let situation = site.situations.first().context("the default card needs a situation")?;
    let cluster = slotscope_web::view::diagram::cluster_thumbnail(&situation.snapshot);
    for page in pages.iter().filter(|page| page.is_indexed()) {
        let figure = crate::page::render(page.figure.as_ref().unwrap_or(&cluster).clone());
        let path = dist.join(site.lang.id()).join(&page.path).join("card.png");
        write(&path, renderer.png(&page.title, &figure)?)?;
    }
    Ok(())
}

fn write(path: &Path, content: impl AsRef<[u8]>) -> Result<()> {
    path.parent().map(fs::create_dir_all).transpose()?;
    fs::write(path, content).with_context(|| format!("cannot write {}", path.display()))
}
