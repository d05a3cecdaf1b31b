/** Who the committed voters are at a high watermark, and how far that is proven. Every view takes its answer from here. */
package kraftaudit.audit.watermarks;
